/**
 * What the readers of Kubernetes and Compose files find, before anything is inferred from it. It holds the text of configuration, and so
 * secrets: only `architecture/` reads it.
 */
import type { Setting } from './host-names.ts';
import type { Software } from './known-images.ts';
import type { DeployedWorkload, ImportedSystem } from './system.ts';

export interface Deployment {
  readonly platform: ImportedSystem['platform'];
  readonly units: readonly DeployedUnit[];
  /** The units that answer at a host name, as `caller` resolves it. */
  resolve(host: string, caller: DeployedUnit): readonly DeployedUnit[];
  readonly sharedAddresses: readonly SharedAddress[];
  /** The host names of its routes, under which users reach it. */
  readonly ownHosts?: ReadonlySet<string>;
  readonly notes: Notes;
}

/** See `ImportedSystem`. */
export interface Notes {
  readonly ignored: string[];
  readonly warnings: string[];
  readonly gaps: string[];
}

/** One Compose service, or one Kubernetes object that runs pods. */
export interface DeployedUnit {
  readonly workload: DeployedWorkload;
  /** Its image, or else what it is built from. Variables without a value remain as `${NAME}`. */
  readonly image: string;
  /** Where the input says what it runs by other means than `image`. */
  readonly software?: Software;
  readonly command: string;
  readonly variables: readonly Setting[];
  /** The texts of its configuration files. */
  readonly files: readonly string[];
  /** The paths of those files, on the host or in the container. Absent: they are not known. */
  readonly fileNames?: readonly string[];
  /** Why it does not run all the time. */
  readonly inactive?: string;
  /** The hosts that must be up before it starts. */
  readonly dependencies?: readonly { readonly host: string; readonly isRequired: boolean }[];
  /** The hosts to which labels or Ingress rules make it forward requests. */
  readonly routes?: readonly string[];
  /** The names of the Secrets that it uses. */
  readonly secretNames?: readonly string[];
  /** Some of its addresses may be in a Secret, or in a file or variable that is missing. */
  readonly hasHiddenAddresses?: boolean;
  /** The software of the broker on whose backlog it is scaled. */
  readonly scaledBy?: string;
  /** The one zone that it is pinned to. */
  readonly zone?: string;
}

/** An address at which any of several units answers. */
export interface SharedAddress {
  /** The name for the units together. */
  readonly name?: string;
  /** Completes "They are one service, as …". */
  readonly why: string;
  readonly units: readonly DeployedUnit[];
  /** It may only serve to find peers or to collect metrics, so the units may do different work. */
  readonly isWeak?: boolean;
}
