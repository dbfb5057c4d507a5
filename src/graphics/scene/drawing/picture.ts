import type { Action } from '../../../scenario/acts/act-definition.ts';
import type { Theme } from '../theme/palettes.ts';
import type { DirtyLayers, MeasureText, Point, Rect, Scene } from './display-list.ts';
import { contains } from './geometry.ts';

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
  /** A service outside the cluster: the control plane, the object store or a restored volume. */
  | 'service';

/**
 * Identifies something that the user can hover over or select. IDs are strings, such as node `B2`,
 * instance `W`, segment `0/c`, group `0`, record `1042` or zone `C`.
 */
export interface EntityRef {
  readonly kind: EntityKind;
  readonly id: string;
}

/** A rectangle in a picture that the user can hover over or click. */
export interface HitTarget extends Rect {
  /** The bounds of a message as it is drawn. A click there is for it, whichever button lies above. */
  readonly drawn?: Rect;
  /** Unique within its picture. */
  readonly id: string;
  /** A description of the target or, if it acts as a button, of what clicking it does. */
  readonly name: string;
  /** Ends the accessible name. The visible label leaves it out. */
  readonly detail?: string;
  /** The entity that a click selects, or null if the target only shows information. */
  readonly entity: EntityRef | null;
  /**
   * The act that a click applies to the run, or the reason that it is disabled. A target without an
   * action only selects an entity or shows information.
   */
  readonly action?: Pick<Action, 'act' | 'reason' | 'on'>;
  /**
   * If true, the target's DOM button is not created until the user first interacts with the
   * picture.
   */
  readonly isDeferred?: boolean;
  /** The entity whose menu a click opens. */
  readonly menuOf?: EntityRef;
  /** A shortcut for the pointer. The keyboard and screen readers get there through other targets. */
  readonly isPointerOnly?: boolean;
  /** Set for the cells of a grid. Tab stops at only one of them, and at its menu. */
  readonly gridKeys?: GridKeys;
}

/** Returns the cell that a key leads to, which is `from` at an edge, or nothing for any other key. */
export type GridKeys = <S extends HitTarget>(
  targets: readonly S[],
  from: S,
  key: string,
  hasCtrl: boolean,
) => S | undefined;

export interface PictureSize {
  readonly widthPx: number;
  readonly heightPx: number;
}

/** The size, theme and text measurement function that a picture is drawn with. */
export interface Viewport extends PictureSize {
  readonly theme: Theme;
  readonly measure: MeasureText;
  /** True if the picture is drawn for a file. */
  readonly isExport?: boolean;
}

/** What the mark in `box` stands for. */
export interface Explanation {
  readonly text: string;
  readonly box: Rect;
  /** The marks that the text is also about. They are outlined. */
  readonly related?: readonly Rect[] | undefined;
}

/** A scene to export, with the words that describe it to screen readers. */
export interface DescribedScene extends Scene {
  readonly description?: string | undefined;
}

export const describedScene = ({
  scene,
  description,
}: Pick<Picture, 'scene' | 'description'>): DescribedScene => ({ ...scene, description });

/** A view of a run at one instant: the scene to paint, its hit targets, and a text description. */
export interface Picture<S extends HitTarget = HitTarget> {
  readonly scene: Scene;
  /** The layers that changed since the previous picture. If omitted, all layers are repainted. */
  readonly dirty?: DirtyLayers;
  /** In stacking order, from bottom to top. */
  readonly hitTargets: readonly S[];
  /** The targets around messages in flight. They move in every frame, so they are built on demand. */
  readonly messageTargets?: (() => readonly S[]) | undefined;
  /** A description for screen readers. */
  readonly description?: string;
  /** The part of `description` that is read aloud when a machine or a page opens. */
  readonly openedDescription?: () => string | undefined;
  readonly explainAt?: (at: Point) => Explanation | null;
  /**
   * A custom hit test for shapes that are not rectangles. It takes precedence over `hitTargets`.
   */
  hitTest?(px: number, py: number): S | null;
}

/** Returns the topmost hit target at a point, or null if there is none. */
export const hitTargetAt = <S extends HitTarget>(
  picture: Pick<Picture<S>, 'hitTargets' | 'hitTest'>,
  px: number,
  py: number,
): S | null =>
  picture.hitTest?.(px, py) ??
  picture.hitTargets.findLast((target) => contains(target, { x: px, y: py })) ??
  null;
