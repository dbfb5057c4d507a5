import type { Action } from '../../../scenario/acts/act-definition.ts';
import type { Theme } from '../theme/palettes.ts';
import type { DirtyLayers, MeasureText, Rect, Scene } from './display-list.ts';

export type EntityKind =
  | 'node'
  | 'instance'
  | 'segment'
  | 'group'
  | 'record'
  | 'transaction'
  | 'zone'
  | 'client'
  | 'page'
  /** Control plane, object store, restored volume: what stands beside the cluster. */
  | 'service';

/** What a person points at. Ids are text: `B2`, `W`, `0/c`, group `0`, record `1042`, zone `C`. */
export interface EntityRef {
  readonly kind: EntityKind;
  readonly id: string;
}

/** Something at a place in a picture: it can be pointed at, and pressed. */
export interface HitTarget extends Rect {
  /** Unique within its picture. */
  readonly id: string;
  /** What it is, in words; where it can be pressed as a button, what that does. */
  readonly name: string;
  /** What is selected by it; null when it only tells something. */
  readonly entity: EntityRef | null;
  /** What pressing it does to the run, or why that cannot be done now; without it, it selects or tells. */
  readonly action?: Pick<Action, 'act' | 'reason' | 'on'>;
  /** Its button comes once somebody turns to the picture. */
  readonly isDeferred?: boolean;
}

export interface PictureSize {
  readonly widthPx: number;
  readonly heightPx: number;
}

/** What a picture is drawn for. */
export interface Viewport extends PictureSize {
  readonly theme: Theme;
  readonly measure: MeasureText;
}

/** What is to be seen of a run at a moment: drawn, pointed at, and told. */
export interface Picture<S extends HitTarget = HitTarget> {
  readonly scene: Scene;
  /** The layers in which it differs from the picture before it; where it does not say, all do. */
  readonly dirty?: DirtyLayers;
  /** Later ones lie above earlier ones. */
  readonly hitTargets: readonly S[];
  /** What those hear who do not see it. */
  readonly description?: string;
  /** What lies at a place where rectangles do not tell: asked before the spots. */
  hitTest?(px: number, py: number): S | null;
}

/** The topmost thing at a place. */
export const hitTargetAt = <S extends HitTarget>(
  picture: Picture<S>,
  px: number,
  py: number,
): S | null =>
  picture.hitTest?.(px, py) ??
  picture.hitTargets.findLast(({ x, y, w, h }) => px >= x && px < x + w && py >= y && py < y + h) ??
  null;
