/** Chooses what the workbench shows of the cluster, on screen, in a video and in the transcript. */

import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { deriveClusterModel } from './cluster-model.ts';
import type { ClusterModel, Note } from './model.ts';
import type { ClusterDetail, ClusterOptions, ClusterSource } from './options.ts';

const DETAILS: readonly ClusterDetail[] = ['axis', 'services', 'background messages', 'vcl'];

function reconstructionNotes({ rebuilds }: ClusterView): Readonly<Record<string, Note>> {
  return Object.fromEntries(
    rebuilds.map(({ host, page }) => [
      host,
      { wordings: [`reconstructing page ${page}`, `page ${page}`], tone: 'page' },
    ]),
  );
}

/** With one protection group, every node would list the same segment, so it shows its pages. */
export function deriveWorkbenchModel(
  source: ClusterSource,
  options: ClusterOptions = {},
): ClusterModel {
  const { view } = source;
  return deriveClusterModel(source, {
    show: view.groups.length > 1 ? [...DETAILS, 'segments'] : DETAILS,
    notes: (options.lsnsPerColumn ?? 1) > 1 ? {} : reconstructionNotes(view),
    ...options,
  });
}
