/**
 * Turns one moment of a run into the `ClusterModel` that the cluster picture draws. Every screen
 * calls `deriveClusterModel`, and differs only in its `ClusterOptions`.
 */

import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { ValueChange } from '../../text/changed-part.ts';
import { rowChangeOf } from '../requests/row/row-change.ts';
import { hasChangedNothing } from '../requests/row/typed-script.ts';
import { deriveInterior } from './inside/interior.ts';
import type { ClusterModel } from './model.ts';
import type { ClusterOptions, ClusterSource } from './options.ts';
import { deriveOutside } from './outside.ts';
import { hasTiles } from './tiles/has-tiles.ts';
import { withLine } from './volume/line.ts';
import { deriveOpenedGroup } from './volume/opened-group.ts';
import { openedGroup } from './volume/shown-group.ts';
import { deriveTiles } from './volume/tiles.ts';
import { deriveWord } from './word/word.ts';

function deriveMachines(source: ClusterSource, options: ClusterOptions): ClusterModel {
  const isTiled = source.inspect(({ network }) => hasTiles(network.cluster.config));
  const group = isTiled ? openedGroup(source, options) : source.group;
  if (!group) return withLine(deriveTiles(source, options), source, options);
  const shown = { ...source, group };
  const model = isTiled
    ? withLine(deriveOpenedGroup(shown, options), source, options)
    : deriveOutside(shown, options);
  const { opened } = options;
  const interior = deriveInterior(shown, options, model.log);
  return opened && interior ? { ...model, opened: { id: opened.id, interior } } : model;
}

/** The workload's values are short, so they are never cut. */
function ownChange({ write }: ClusterSource, { keeps }: ClusterOptions): ValueChange | null {
  const change = keeps?.change ?? (write && isConsoleSession(write.session) && rowChangeOf(write));
  return change ? { before: change.before, after: change.after } : null;
}

/** The acks of an earlier write would seem to belong to a statement that wrote nothing. */
function hasEarlierAcks({ write, group }: ClusterSource, { keeps }: ClusterOptions): boolean {
  const isKept = !!write && write.statement === keeps?.write?.statement;
  return isKept && hasChangedNothing(write) && !!group.meter?.durable;
}

/** A step of 2 ms and one of 7 s take equally long on screen, so a stopwatch times a followed write. */
function deriveElapsed(
  { write }: ClusterSource,
  { follows, hide }: ClusterOptions,
): ClusterModel['elapsed'] {
  if (!write || follows !== 'write' || hide?.includes('elapsed time')) return null;
  const failure = write.steps.findLast(({ kind }) => kind === 'writer-down');
  return failure
    ? { fromUs: failure.at.timeUs, since: 'since the writer failed' }
    : { fromUs: write.sinceUs, since: `since the ${write.statement.kind.toUpperCase()}` };
}

export function deriveClusterModel(
  source: ClusterSource,
  options: ClusterOptions = {},
): ClusterModel {
  const model = deriveMachines(
    source,
    hasEarlierAcks(source, options) ? { ...options, countsNodes: true } : options,
  );
  const word = deriveWord(source, options, model);
  const change = model.row && ownChange(source, options);
  const elapsed = deriveElapsed(source, options);
  return {
    ...model,
    ...(elapsed && { elapsed }),
    ...(word && { word }),
    ...(change && { change }),
  };
}
