import { createLogScale } from '../../analysis/cluster/log-scale.ts';
import type { ClusterModel } from '../../analysis/cluster/model.ts';
import type { ClusterOptions, Opened } from '../../analysis/cluster/options.ts';
import { deriveWorkbenchModel } from '../../analysis/cluster/workbench-model.ts';
import { areSameInputs } from '../../base/memoize.ts';
import type { ClusterDisplay } from '../../graphics/scene/cluster/display.ts';
import type { LabelDensity } from '../../graphics/scene/drawing/labels.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { statusGroupId } from '../../status/cluster/status-group.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import { MAX_FOLLOW_RATE_US } from '../browser/group-focus.ts';
import { groupOfOwn, OwnStatementReader } from '../own-statement/reader.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findSegment, playheadSource } from '../selectors/segments.ts';
import { soleReadPath, transactionPath } from './followed-path.ts';
import { chooseRings, type Ringed } from './rings.ts';

/** What the user has chosen to see. A null `focusGroup` follows the status. */
export interface ClusterChoices extends Ringed {
  readonly focusGroup: number | 'all' | null;
  readonly followedTxn: TxnId | null;
  /** False to follow the workload even if the user has run a statement. */
  readonly followsOwn: boolean;
  readonly opened: Opened | null;
  readonly labels: LabelDensity;
  /** What the caption points at, and the marks that go with it. */
  readonly captionMarks?: ClusterOptions;
}

export const NO_CHOICES: ClusterChoices = {
  selection: null,
  hover: null,
  awaited: null,
  focusGroup: null,
  followedTxn: null,
  followsOwn: false,
  opened: null,
  labels: 'usual',
};

interface Playback {
  readonly isPlaying: boolean;
  readonly rateUs: Micros;
  /** The frame's wall-clock time, relative to any fixed origin. */
  readonly nowMs: number;
  /** False if the caption has not been refreshed for this frame. */
  readonly hasNewCaption?: boolean;
}

/** The parts of a frame that change only with an event or a choice. */
export interface FrameContent {
  readonly view: ClusterView;
  readonly model: ClusterModel;
  readonly display: Pick<ClusterDisplay, 'rings' | 'messageLabels'>;
}

/**
 * Under load, only the streams move in every frame. The rest is updated together with the caption,
 * but not sooner than `min` or later than `max`.
 */
const LOADED_UPDATE_MS = { min: 200, max: 400 };
/** The fastest playback rate at which a page read is on screen long enough to be followed. */
const FOLLOW_READ_MAX_RATE_US = 2_000;
const MESSAGE_LABELS = { few: 'few', usual: 'contents' } as const;

/** Reads the Cluster view's content from a player, and reuses it for as long as it is current. */
export class FrameReader {
  readonly #player: RunPlayer;
  readonly #own: OwnStatementReader;
  readonly #logScale = createLogScale();
  #last: {
    readonly inputs: readonly unknown[];
    readonly atMs: number;
    readonly content: FrameContent;
  } | null = null;

  constructor(player: RunPlayer, own = new OwnStatementReader(player)) {
    this.#player = player;
    this.#own = own;
  }

  /** Pass the same `choices` object for as long as they are unchanged. */
  read(choices: ClusterChoices, playback: Playback): FrameContent {
    const { isPlaying, rateUs, nowMs } = playback;
    const inputs = [choices, isPlaying, rateUs, this.#player.run()];
    const last = areSameInputs(this.#last?.inputs, inputs) ? this.#last : null;
    const waitMs = LOADED_UPDATE_MS[playback.hasNewCaption === false ? 'max' : 'min'];
    const lastScale = last?.content.model.log.lsnsPerColumn ?? 1;
    if (last && lastScale > 1 && nowMs - last.atMs < waitMs) return last.content;
    const view = this.#player.view();
    const lsnsPerColumn = this.#logScale(view, rateUs, isPlaying);
    if (last?.content.view === view && lastScale === lsnsPerColumn) return last.content;
    const content = this.#derive(view, choices, playback, lsnsPerColumn);
    this.#last = { inputs, atMs: nowMs, content };
    return content;
  }

  #derive(
    view: ClusterView,
    choices: ClusterChoices,
    { isPlaying, rateUs }: Playback,
    lsnsPerColumn: number,
  ): FrameContent {
    const { selection, followedTxn, opened, labels, captionMarks } = choices;
    const own = choices.followsOwn ? this.#own.current() : null;
    const focus = choices.focusGroup ?? groupOfOwn(view, own) ?? statusGroupId(view);
    const group = focus === 'all' ? lastWrittenGroupId(view) : focus;
    const source = { ...playheadSource(this.#player, group), writes: () => this.#player.writes() };
    const readPath = () => (rateUs <= FOLLOW_READ_MAX_RATE_US && !own ? soleReadPath(view) : null);
    const path =
      followedTxn === null
        ? (captionMarks?.subject ?? readPath())
        : transactionPath(source, followedTxn);
    const isLatestFollowed = followedTxn !== null && source.write?.txn === followedTxn;
    const model = deriveWorkbenchModel(source, {
      ...captionMarks,
      opened,
      lsnsPerColumn,
      countsLatest: rateUs <= MAX_FOLLOW_RATE_US,
      follows: isLatestFollowed ? 'write' : null,
      keeps: own,
      subject: path ?? undefined,
      pinned: selection && (findSegment(view, selection.id)?.host ?? selection.id),
    });
    // Stepping stops at an event, and then points out what that event changed.
    const event = isPlaying ? null : this.#player.eventAt(this.#player.count());
    const notes = event?.timeUs === view.timeUs ? event.notes : [];
    const display = {
      rings: chooseRings(view, model, choices, notes),
      messageLabels: MESSAGE_LABELS[labels],
    };
    return { view, model, display };
  }
}
