import type { RowAddress } from '../../../analysis/requests/row/row-value.ts';
import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { EventLog } from './event-log.testkit.ts';

/** In the dark theme, some states share a color. */
export const COLORS = sceneColors('light');

/** One drawn frame, and the engine at that moment. A judge gets neither a view nor a model. */
export interface Frame {
  readonly shapes: ReadonlyMap<string, DisplayItem>;
  readonly world: World;
  readonly log: EventLog;
  /** The screen chooses its row and its write. Only the engine says what has become of them. */
  readonly row: RowAddress | null;
  readonly records: readonly LogRecord[];
  readonly follows: string | null | undefined;
  readonly hasTiles: boolean;
  /** True if the caption is about gossip or a repair, so that the workload's writes leave no marks. */
  readonly isAboutHealing: boolean;
  /** True if the workload has reads, and the user is not stepping. */
  readonly hasReads: boolean;
  /** The group that the user has opened, while it is drawn. */
  readonly openedGroup: number | null;
  /** The group whose rows stand in place of the tiles, also if a step has opened it. */
  readonly drawnGroup: number | null | undefined;
}

/** One thing that a frame shows. It is true if `drawn` is among the `allowed` values. */
export interface Fact {
  readonly kind: string;
  readonly of: string;
  readonly drawn: string;
  readonly allowed: readonly string[];
}

export const fact = (kind: string, of: string, drawn: unknown, ...allowed: unknown[]): Fact => ({
  kind,
  of,
  drawn: String(drawn),
  allowed: allowed.map(String),
});

export function shapeOf<Kind extends DisplayItem['kind']>(
  { shapes }: Frame,
  kind: Kind,
  id: string,
) {
  const shape = shapes.get(id);
  return shape?.kind === kind ? (shape as Extract<DisplayItem, { kind: Kind }>) : undefined;
}

export const textOf = (frame: Frame, id: string) => shapeOf(frame, 'text', id)?.text;

/** Returns the protection group that is named above the hexagon. */
export function namedGroup(frame: Frame): number | undefined {
  const name = textOf(frame, 'group.group-name');
  return name ? Number(name.split(' ').at(-1)) : undefined;
}
