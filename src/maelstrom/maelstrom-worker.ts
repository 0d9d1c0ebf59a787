/** A thread of `maelstrom test`. */
import { serveTasks } from '../campaigns/threads/serve-tasks.ts';
import { performTestTask } from './test-tasks.ts';

serveTasks(performTestTask);
