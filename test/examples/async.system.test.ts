import { afterAll, beforeEach } from 'vitest';
import { asyncModules } from '../../src/search/protocols/registry.ts';
import { disableShrinking } from '../disable-shrinking.ts';
import '../../examples/async/election.test.ts';

// The example asserts only which property is violated.
beforeEach(disableShrinking);

// Test files share their modules, and checks behave differently once an async node is loaded.
afterAll(() => void asyncModules.splice(0));
