/**
 * Turns one moment of a run into the `ClusterModel` that the cluster picture draws. Every screen
 * calls `deriveClusterModel`, and differs only in its `ClusterOptions`.
 */

import { createContext } from './context.ts';
import { deriveInterior } from './inside/interior.ts';
import { deriveMap } from './map/volume-map.ts';
import type { ClusterModel } from './model.ts';
import type { ClusterOptions, ClusterSource } from './options.ts';
import { deriveOutside } from './outside.ts';
import { hasTiles, openedGroupId } from './tiles/has-tiles.ts';
import { deriveVolume } from './volume/copies.ts';
import { deriveOpenedGroup } from './volume/opened-group.ts';
import { openedGroup } from './volume/shown-group.ts';
import { deriveTiles } from './volume/tiles.ts';

export function deriveClusterModel(
  source: ClusterSource,
  options: ClusterOptions = {},
): ClusterModel {
  const isTiled = source.inspect(({ network }) => hasTiles(network.cluster.config));
  const group = isTiled ? openedGroup(source, options) : source.group;
  if (!group) return deriveTiles(source, options);
  const shown = { ...source, group };
  const model = (isTiled ? deriveOpenedGroup : deriveOutside)(shown, options);
  const { opened } = options;
  if (isTiled && openedGroupId(opened) !== null) {
    const context = createContext(shown, { ...options, pickedGroup: group.id });
    return { ...model, map: deriveMap(context, model), openedVolume: deriveVolume(context) };
  }
  const interior = deriveInterior(shown, options, model.log);
  return opened && interior ? { ...model, opened: { id: opened.id, interior } } : model;
}
