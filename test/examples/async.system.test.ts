import { afterAll } from 'vitest';
import { asyncModules } from '../../src/search/protocols/registry.ts';
import '../../examples/async/election.test.ts';

// Test files share their modules, and checks behave differently once an async node is loaded.
afterAll(() => void asyncModules.splice(0));
