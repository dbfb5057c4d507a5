import type { PartId, Subject } from '../../../text/subject.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import type { HitTarget, PictureSize } from '../drawing/picture.ts';
import type { Lsn, Micros } from '../drawing/view-types.ts';
import type { Theme } from '../theme/palettes.ts';

/** Where the picture is drawn. */
export interface ClusterViewport extends PictureSize {
  /** The part of the canvas that the picture fills, with its headings and labels. */
  readonly area: Rect;
  /** The height at the area's bottom that the screen draws over, where no label may stand. */
  readonly coveredPx?: number;
  /** The magnification, if `area` is only a part of the picture. */
  readonly scale?: number;
  /** True while presenting, when the count, the labels and the wires are enlarged. */
  readonly isPresenting?: boolean;
  /** True if nothing can be killed or opened, as in a video. Those icons are then left out. */
  readonly isReadOnly?: boolean;
}

/** The playback state of one frame. */
export interface FrameDisplay {
  /** The subject of the caption on screen, for a lesson's renderer. */
  readonly subject?: Subject | undefined;
  readonly theme: Theme;
  readonly shownUs: Micros;
  /** The playback rate, in simulated microseconds per second of wall-clock time. */
  readonly rateUs: Micros;
  /**
   * True while time advances. A paused picture shows the end of each short animation, so that it
   * agrees with its caption.
   */
  readonly isPlaying?: boolean;
  readonly reducedMotion: boolean;
  /** Leaves out the hint that says how to drop a message. */
  readonly hidesHints?: boolean;
}

/** An outline around a part. `awaited` marks the power icon that the user should click. */
export interface Ring {
  readonly part: PartId;
  readonly kind: 'selected' | 'hover' | 'changed' | 'awaited';
}

export interface ClusterDisplay extends FrameDisplay {
  readonly rings?: readonly Ring[];
  /**
   * `names` labels one message of each kind, and is the default. `contents` adds what it carries,
   * such as its LSNs. With `few`, only lost and rejected messages are labeled.
   */
  readonly messageLabels?: 'names' | 'contents' | 'few';
  readonly moreContrast?: boolean;
  /** True in the sandbox, where each machine and zone has a menu. */
  readonly hasMenus?: boolean;
  /** With `hasMenus`, one zone offers to add a replica. */
  readonly offersReplica?: boolean;
}

/** A button over the picture. One with an `action` kills or restarts its entity. */
export interface ClusterTarget extends HitTarget {
  /** What a click opens, or null if it closes the opened machine. */
  readonly opens?: { readonly id: string; readonly page?: number } | null;
  /** The share of its height that the hover outline takes, if the rest lies over other labels. */
  readonly outlinedShare?: number;
  /** The center of the icon that the button holds, as shares of the button's size. The default is its middle. */
  readonly iconAt?: Point;
  /** True if a finger goes through to the machine underneath. A mouse and the keyboard reach it. */
  readonly ignoresTouch?: boolean;
  /** Makes the button a checkbox, whose state is a lesson's slider. */
  readonly checkbox?: { readonly slider: number; readonly isChecked: boolean };
  /** The redo record that wrote a row of an opened page. */
  readonly lsn?: Lsn;
}
