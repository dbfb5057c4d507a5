/**
 * The one picture of the cluster: zones are bands, machines are rows, LSNs are columns, and the
 * writer counts the acks. It is a function of a `ClusterModel`, a viewport and the displayed time.
 */

import type { MeasureText } from '../drawing/display-list.ts';
import { cropToOpened } from './inside/crop.ts';
import { layoutInterior } from './inside/interior.ts';
import { drawLine } from './line/line.ts';
import { type RendererWithMap, withMap } from './map/with-map.ts';
import { createRenderer } from './painter.ts';
import { layoutTiles } from './tiles/layout.ts';
import { drawTiles } from './tiles/tiles.ts';
import { createTruncator } from './values/truncate.ts';
import { withWordColumn } from './word/column.ts';
import { drawWordMarks } from './word/word.ts';

export type ClusterPicture = ReturnType<RendererWithMap>;
export type ClusterRenderer = RendererWithMap;

/**
 * Creates a renderer, which reuses what has not changed since its previous frame. Pass a new
 * viewport object after fonts have loaded.
 */
export const createClusterRenderer = (measure: MeasureText): ClusterRenderer =>
  withMap(
    measure,
    createRenderer(measure, {
      crop: cropToOpened,
      drawLine,
      layout: layoutInterior,
      layoutTiles,
      drawTiles,
      withWordColumn,
      drawWordMarks,
      truncatorFor: createTruncator(),
    }),
  );
