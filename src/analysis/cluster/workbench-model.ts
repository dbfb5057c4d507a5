/** Chooses what the workbench shows of the cluster, on screen, in a video and in the transcript. */

import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../status/components/nodes.ts';
import { deriveClusterModel } from './cluster-model.ts';
import { hasOneRowWorkload } from './context.ts';
import type { ClusterModel, Note } from './model.ts';
import {
  ADVANCED_MARKS,
  type ClusterDetail,
  type ClusterOptions,
  type ClusterSource,
} from './options.ts';
import { showsValues } from './row.ts';

const DETAILS: readonly ClusterDetail[] = [
  'axis',
  'services',
  'background messages',
  'vcl',
  'read load',
];

function reconstructionNotes({ rebuilds }: ClusterView): Readonly<Record<string, Note>> {
  return Object.fromEntries(
    rebuilds.map(({ host, page }) => [
      host,
      { wordings: [`reconstructing page ${page}`, `page ${page}`], tone: 'page' },
    ]),
  );
}

/** A run about one row keeps its history of values, until the user looks at something that needs LSNs. */
const isAboutValues = (source: ClusterSource, options: ClusterOptions): boolean =>
  source.view.groups.length === 1 &&
  !options.show?.includes('axis') &&
  !options.opened &&
  !options.follows &&
  !findRecoveringInstance(source.view) &&
  showsValues(source, options) &&
  source.inspect(hasOneRowWorkload);

/** With one protection group, every node would list the same segment, so it shows its pages. */
export function deriveWorkbenchModel(
  source: ClusterSource,
  options: ClusterOptions = {},
): ClusterModel {
  const { view } = source;
  const show = [...DETAILS, ...(options.show ?? [])];
  return deriveClusterModel(source, {
    notes: (options.lsnsPerColumn ?? 1) > 1 ? {} : reconstructionNotes(view),
    ...options,
    show: view.groups.length > 1 ? [...show, 'segments'] : show,
    ...(isAboutValues(source, options) && { hide: [...(options.hide ?? []), ...ADVANCED_MARKS] }),
  });
}
