/**
 * Drafts a scenario from Kubernetes manifests or a Compose file.
 *
 *     files ──readDocuments──▶ documents ──kubernetes/ or compose/──▶ Deployment ──architecture/──▶ ImportedSystem ──draft/──▶ commented YAML
 */
import { inferArchitecture } from './architecture/infer-architecture.ts';
import type { ReadBeside } from './compose/merge-files.ts';
import { isComposeFile, readCompose } from './compose/read-compose.ts';
import { type Draft, writeDraft } from './draft/write-draft.ts';
import { ImportError, printable } from './import-error.ts';
import type { InputField } from './input-field.ts';
import { readKubernetes } from './kubernetes/read-kubernetes.ts';
import { isResource, resourcesOf } from './kubernetes/resources.ts';
import { type InputFile, readDocuments } from './read-documents.ts';

export interface ImportInput {
  /** The file or folder that the user named. */
  readonly source: string;
  /** Compose files in the order in which they override each other. */
  readonly files: readonly InputFile[];
  /** Names of files that were found and not read. */
  readonly skipped: readonly string[];
  /** Absent for standard input. */
  readonly readBeside?: ReadBeside;
}

/** `jq` prints objects as an array. */
const objectsOf = (file: InputFile): InputField[] =>
  readDocuments(file).flatMap((document) => (document.items().length > 0 ? document.items() : [document]));

/** Throws an ImportError. */
export function importScenario({ source, files, skipped, readBeside = () => [] }: ImportInput): Draft {
  const documents = files.flatMap(objectsOf);
  const objects = documents.filter(isResource);
  const composeFiles = documents.filter((document) => !isResource(document) && isComposeFile(document));
  const name = printable(source, 200);
  if (objects.length > 0 && composeFiles.length > 0) {
    throw new ImportError(
      `${name} has both Kubernetes manifests and a Compose file: name the one that you want to import`,
    );
  }
  if (composeFiles.some((file) => file.at('duration').exists)) {
    throw new ImportError(`${name} is a scenario already: fivenines run takes it as it is`);
  }
  if (objects.length + composeFiles.length === 0) {
    throw new ImportError(
      `${name} has neither Kubernetes objects (apiVersion and kind) nor Compose services (a top-level services key)`,
    );
  }
  const system = inferArchitecture(
    objects.length > 0
      ? readKubernetes(
          objects.flatMap((each) => resourcesOf(each)),
          source,
        )
      : readCompose(composeFiles, readBeside),
  );
  const unknown = documents.length - objects.length - composeFiles.length;
  const ignored = [
    ...system.ignored,
    ...(unknown > 0 ? [`documents in another format (${unknown})`] : []),
    ...skipped.map((file) => `the file ${printable(file, 200)}`),
  ];
  return writeDraft({ ...system, ignored }, name);
}
