/** A thread of a hunt of a program. */
import { serveTasks } from '../../campaigns/threads/serve-tasks.ts';
import { performProgramTask } from './program-tasks.ts';

serveTasks(performProgramTask);
