/** What fivenines says about the files of an output folder. */
import { replaceHidden } from '../../../core/sanitize-text.ts';

/** A file that a command would have to replace, and may not. */
export interface FileInTheWay {
  readonly path: string;
  /** Whether fivenines wrote a file of that name. */
  readonly isEdited: boolean;
}

const OBSTACLES_NAMED_MAX = 10;

const describeObstacle = ({ path, isEdited }: FileInTheWay): string =>
  `${replaceHidden(path)} is in the way: ${isEdited ? 'it has changed since fivenines wrote it' : 'it is not among the files that fivenines wrote'}`;

export const messages = {
  inTheWay(obstacles: readonly FileInTheWay[]): string {
    const lines = obstacles.slice(0, OBSTACLES_NAMED_MAX).map(describeObstacle);
    const more = obstacles.length - lines.length;
    if (more > 0) lines.push(`and ${more} more`);
    const advice = 'or choose another folder with --out';
    return obstacles.length === 1
      ? `${lines[0]}. Move or delete it, ${advice}`
      : `${obstacles.length} files would be replaced. Move or delete them, ${advice}:\n  ${lines.join('\n  ')}`;
  },
  newerList: (path: string): string =>
    `${path} is from a newer version of fivenines: upgrade, or choose another folder with --out`,
  keptEarlier: (folder: string, copy: string): string =>
    `${folder} had no list of its files, so those that this command replaces are kept in ${copy}`,
};
