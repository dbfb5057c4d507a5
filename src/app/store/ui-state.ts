import type { EntityRef } from '../../graphics/scene/drawing/picture.ts';
import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import type { Scenario } from '../../scenario/run.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import type { SliceCreator } from './slice.ts';
import type { ViewTab } from './views.ts';

/** A picture that can be looked at more closely; the view in sight offers itself as one. */
export interface Zoomable {
  zoomIn(): void;
  zoomOut(): void;
  /** All of it, or as much as it shows by itself. */
  fit(): void;
  /** Brings a thing close; again, shows all. False where the picture does not have it. */
  zoomTo?(selection: EntityRef): boolean;
}

/** What can be done next in a view. */
export interface ViewAction {
  readonly label: string;
  run(): void;
}

/** What the view in sight has to say first, below its picture. */
interface ViewCaption {
  readonly text: string;
  readonly action: ViewAction | null;
}

/** Dialogs that exist; one is open at a time. */
export type DialogName =
  | 'help'
  | 'settings'
  | 'scenario'
  | 'scenarios'
  | 'share'
  | 'about'
  | 'history'
  | 'raw-link'
  | 'palette'
  | 'chart';

/** What can be taken away of a run: each has its tab in the dialog that shares. */
export type ShareTab = 'link' | 'image' | 'data' | 'video' | 'embed' | 'page';

/** A link that could not be opened: why, and the text as it came. */
interface LinkProblem {
  readonly message: string;
  readonly raw: string;
  /** A newer version of the page could open it. */
  readonly needsUpdate: boolean;
}

/** The run's own volume, or so many groups by its rules. */
export type FleetScale = 'live' | number;

/** Hexagons, or storage nodes down and groups across. */
export const FLEET_LAYOUT_MODES = ['comb', 'matrix'] as const;
export type FleetLayoutMode = (typeof FLEET_LAYOUT_MODES)[number];

/** How much of the volume the Fleet shows, and in which form. */
export interface FleetViewSettings {
  readonly scale: FleetScale;
  readonly form: FleetLayoutMode;
}

export const DEFAULT_FLEET_VIEW_SETTINGS: FleetViewSettings = { scale: 'live', form: 'comb' };

/** What is looked at and how; never part of a run. */
export interface UiSlice {
  /** The simple stage is shown in place of all tools. */
  readonly isLanding: boolean;
  /** Which question it asks. */
  readonly question: QuestionScreenName;
  /** Where its sliders stand; -1, or nothing, as it began. */
  readonly sliderSteps: readonly number[];
  readonly selection: EntityRef | null;
  readonly hover: EntityRef | null;
  /** What is selected in order to see its statechart, until that is shown. */
  readonly chartAsked: EntityRef | null;
  readonly focusGroup: GroupId | 'all';
  /** A person chose the group in focus; otherwise it is that of the newest write. */
  readonly focusPinned: boolean;
  readonly followedTxn: TxnId | null;
  readonly tab: ViewTab;
  readonly fleet: FleetViewSettings;
  /** What the laboratory is asked, as `asked.ts` reads it; '' before anybody asked. */
  readonly labQuery: string;
  /** The view is shown as a table of what it draws. */
  readonly asTable: boolean;
  /** What the marks of the view mean is told beside it. */
  readonly legend: boolean;
  /** What the run would cost is told in full below the charts. */
  readonly billOpen: boolean;
  /** The picture in sight, when it can be looked at more closely. */
  readonly zoomable: Zoomable | null;
  readonly viewCaption: ViewCaption | null;
  /** Where the view in sight puts its figures and tools; null while Inspect shows something else. */
  readonly viewPanel: HTMLElement | null;
  /** What was selected when somebody turned to the laboratory, which is about other runs. */
  readonly selectionBeforeLab: EntityRef | null;
  readonly killMode: boolean;
  readonly dialog: DialogName | null;
  /** What the dialog that shares opens with. */
  readonly shareTab: ShareTab;
  /** The open action menu's subject. */
  readonly menu: EntityRef | null;
  readonly linkProblem: LinkProblem | null;
  /** The scenario whose description is shown, until the user dismisses it or the run uses another one. */
  readonly describedScenario: Scenario | null;
  setLanding(on: boolean): void;
  setQuestion(question: QuestionScreenName, sliderSteps?: readonly number[]): void;
  setSliderStep(slider: number, step: number): void;
  select(selection: EntityRef | null): void;
  /** Selects something and asks for its statechart; null once it is shown. */
  requestChart(subject: EntityRef | null): void;
  setHover(hover: EntityRef | null): void;
  /** Keeps a group in focus; null lets the focus go with the newest write again. */
  setFocusGroup(group: GroupId | 'all' | null): void;
  /** Moves the focus, unless a person has chosen one. */
  autoFocusGroup(group: GroupId): void;
  followTxn(txn: TxnId | null): void;
  setTab(tab: ViewTab): void;
  setFleet(change: Partial<FleetViewSettings>): void;
  setLabQuery(query: string): void;
  setAsTable(on: boolean): void;
  setLegend(open: boolean): void;
  setBillOpen(open: boolean): void;
  setZoomable(picture: Zoomable | null): void;
  setViewCaption(caption: ViewCaption | null): void;
  setViewPanel(element: HTMLElement | null): void;
  setKillMode(on: boolean): void;
  openDialog(dialog: DialogName | null): void;
  openShareDialog(tab: ShareTab): void;
  openMenu(subject: EntityRef | null): void;
  setLinkProblem(problem: LinkProblem | null): void;
  setDescribedScenario(scenario: Scenario | null): void;
}

/** The cluster is drawn: there are machines to press. */
export const isClusterDiagramVisible = ({
  tab,
  asTable,
}: Pick<UiSlice, 'tab' | 'asTable'>): boolean => tab === 'cluster' && !asTable;

/** A click kills: kill mode is on, and there is something to kill in sight. */
export const isClickToKillActive = (
  state: Pick<UiSlice, 'tab' | 'asTable' | 'killMode'>,
): boolean => state.killMode && isClusterDiagramVisible(state);

const isSameSelection = (a: EntityRef | null, b: EntityRef | null): boolean =>
  a === b || (a !== null && b !== null && a.kind === b.kind && a.id === b.id);

export const uiSlice: SliceCreator<UiSlice> = (set, get) => ({
  isLanding: false,
  question: 'copies',
  sliderSteps: [],
  selection: null,
  hover: null,
  chartAsked: null,
  focusGroup: 0,
  focusPinned: false,
  followedTxn: null,
  tab: 'cluster',
  fleet: DEFAULT_FLEET_VIEW_SETTINGS,
  labQuery: '',
  asTable: false,
  legend: false,
  billOpen: false,
  zoomable: null,
  viewCaption: null,
  viewPanel: null,
  selectionBeforeLab: null,
  killMode: false,
  dialog: null,
  shareTab: 'link',
  menu: null,
  linkProblem: null,
  describedScenario: null,
  setLanding: (isLanding) => set({ isLanding }),
  setQuestion: (question, sliderSteps = []) => set({ question, sliderSteps }),
  setSliderStep: (slider, step) =>
    set({ sliderSteps: Object.assign([...get().sliderSteps], { [slider]: step }) }),
  select: (selection) => {
    if (!isSameSelection(selection, get().selection)) set({ selection });
  },
  requestChart: (subject) => {
    if (subject) get().select(subject);
    set({ chartAsked: subject });
  },
  // Pointer moves are many and mostly stay on one thing: listeners hear only changes.
  setHover: (hover) => {
    if (!isSameSelection(hover, get().hover)) set({ hover });
  },
  setFocusGroup: (group) =>
    set(group === null ? { focusPinned: false } : { focusGroup: group, focusPinned: true }),
  autoFocusGroup: (focusGroup) => {
    if (!get().focusPinned && get().focusGroup !== focusGroup) set({ focusGroup });
  },
  followTxn: (followedTxn) => set({ followedTxn }),
  setTab: (tab) => set({ tab, selectionBeforeLab: tab === 'lab' ? get().selection : null }),
  setFleet: (change) => set({ fleet: { ...get().fleet, ...change } }),
  setLabQuery: (labQuery) => set({ labQuery }),
  setAsTable: (asTable) => set({ asTable }),
  setLegend: (legend) => set({ legend }),
  setBillOpen: (billOpen) => set({ billOpen }),
  setZoomable: (zoomable) => set({ zoomable }),
  setViewCaption: (viewCaption) => set({ viewCaption }),
  setViewPanel: (viewPanel) => set({ viewPanel }),
  // Whoever wants to kill by a click needs something to click.
  setKillMode: (killMode) =>
    set(killMode ? { killMode, tab: 'cluster', asTable: false } : { killMode }),
  openDialog: (dialog) => set({ dialog, shareTab: 'link' }),
  openShareDialog: (shareTab) => set({ dialog: 'share', shareTab }),
  openMenu: (menu) => set({ menu }),
  setLinkProblem: (linkProblem) => set({ linkProblem }),
  setDescribedScenario: (describedScenario) => set({ describedScenario }),
});
