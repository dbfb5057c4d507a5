import type { Opened } from '../../analysis/cluster/options.ts';
import { openedGroupId, openGroup } from '../../analysis/cluster/tiles/has-tiles.ts';
import { deepEqual } from '../../base/json-values.ts';
import type { EntityRef } from '../../graphics/scene/drawing/picture.ts';
import type { Scenario } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import type { SetState } from './slice.ts';
import type { ViewTab } from './views.ts';

/** The zoom controls of a diagram. The active view registers its own with `setZoomable`. */
export interface Zoomable {
  zoomIn(): void;
  zoomOut(): void;
  /** Resets the zoom to fit the whole diagram, or to the diagram's default extent. */
  fit(): void;
  /**
   * Zooms in on an entity, or back out if it is already zoomed in on it. Returns false if the
   * diagram does not contain the entity.
   */
  zoomTo?(selection: EntityRef): boolean;
  /** Closes the opened page or machine, even a lesson's own. Returns false if nothing is open. */
  close?(): boolean;
}

/** A next action that a view suggests to the user. */
export interface ViewAction {
  readonly label: string;
  run(): void;
}

/** The rest of a caption, for a view that has steps or a subject of its own. */
export interface ViewLead {
  readonly id: string;
  readonly detail: string;
  /** True if the view's caption replaces even the answer to an action. */
  readonly isNews: boolean;
  /** Takes the main button, unless that offers a replay. */
  readonly main?: ViewAction | undefined;
  readonly actions: readonly ViewAction[];
}

/** The caption that the active view shows below its diagram. */
export interface ViewCaption {
  readonly text: string | undefined;
  readonly action: ViewAction | null;
  readonly lead?: ViewLead | undefined;
  /** True if a link to this moment opens another of the view's pictures. */
  readonly isTransient?: boolean | undefined;
}

/** The app's dialogs. At most one is open at a time. */
export type DialogName =
  | 'help'
  | 'settings'
  | 'scenario'
  | 'scenarios'
  | 'share'
  | 'about'
  | 'import'
  | 'encoding'
  | 'sql-preview'
  | 'raw-link'
  | 'palette'
  | 'chart';

/** The tabs of the Share dialog, one per export format. */
export type ShareTab = 'link' | 'image' | 'data' | 'video' | 'embed' | 'page' | 'tour' | 'answers';

/**
 * How far the user has zoomed and scrolled a view, in that view's own units. Null leaves a value to
 * the view.
 */
export type ViewZoom = Readonly<Record<'scale' | 'x' | 'y', number | null>> & {
  /** The entry of the account that Space-time fits, and the moment at which it does. */
  readonly entry?: string | undefined;
};

export const DEFAULT_VIEW_ZOOM: ViewZoom = { scale: null, x: null, y: null };

/**
 * View state such as the selection and open dialogs. None of it affects the run.
 */
interface UiState {
  /** The step index of each of the question's sliders. A missing entry or -1 means the default. */
  readonly sliderSteps: readonly number[];
  readonly selection: EntityRef | null;
  readonly hover: EntityRef | null;
  /**
   * The machine that the user has opened. Undefined leaves the choice to the lesson or the stepper,
   * and null means that the user has closed theirs.
   */
  readonly opened: Opened | null | undefined;
  /** The entity whose statechart has been requested but is not shown yet. */
  readonly chartRequest: EntityRef | null;
  readonly focusGroup: GroupId | 'all';
  /**
   * True if the user chose the focused protection group. Otherwise, the focus follows the
   * status.
   */
  readonly focusPinned: boolean;
  readonly followedTxn: TxnId | null;
  /** The user's last statement at the time of their return to the workload. */
  readonly leftStatement: Act | null;
  /** Another screen or view resets it. */
  readonly viewZoom: ViewZoom;
  /**
   * The Lab's experiment and settings, in the format of `parseExperimentQuery`. Empty until one is
   * chosen.
   */
  readonly labQuery: string;
  readonly asTable: boolean;
  readonly legend: boolean;
  /** True if the full cost breakdown is shown below the tracks. */
  readonly billOpen: boolean;
  /** The zoom controls of the active view, or null if it cannot be zoomed. */
  readonly zoomable: Zoomable | null;
  readonly viewCaption: ViewCaption | null;
  /**
   * The element in the side panel where the active view renders its statistics and controls.
   * Null while that panel shows something else.
   */
  readonly viewPanel: HTMLElement | null;
  /** The selection at the time the user opened the current view. */
  readonly selectionBeforeView: EntityRef | null;
  readonly dialog: DialogName | null;
  readonly shareTab: ShareTab;
  readonly menu: EntityRef | null;
  readonly linkTitle: string;
  /** The scenario whose description is shown, until the user dismisses it or the run uses another one. */
  readonly describedScenario: Scenario | null;
  readonly online: boolean;
  /** True if a newer version of the app has been downloaded. It takes effect after a reload. */
  readonly updateAvailable: boolean;
}

type ShownView = Pick<UiState, 'asTable'> & { readonly tab: ViewTab };

/** True if the cluster diagram is shown, so that its nodes can be clicked. */
export const isClusterDiagramVisible = ({ tab, asTable }: ShownView): boolean =>
  tab === 'cluster' && !asTable;

const isSameSelection = (a: EntityRef | null, b: EntityRef | null): boolean =>
  a === b || (a !== null && b !== null && a.kind === b.kind && a.id === b.id);

const INITIAL_STATE: UiState = {
  sliderSteps: [],
  selection: null,
  hover: null,
  opened: undefined,
  chartRequest: null,
  focusGroup: 0,
  focusPinned: false,
  followedTxn: null,
  leftStatement: null,
  viewZoom: DEFAULT_VIEW_ZOOM,
  labQuery: '',
  asTable: false,
  legend: false,
  billOpen: false,
  zoomable: null,
  viewCaption: null,
  viewPanel: null,
  selectionBeforeView: null,
  dialog: null,
  shareTab: 'link',
  menu: null,
  linkTitle: '',
  describedScenario: null,
  online: true,
  updateAvailable: false,
};

export function uiSlice(set: SetState<UiState>, get: () => UiState) {
  const select = (selection: EntityRef | null): void => {
    if (!isSameSelection(selection, get().selection)) set({ selection });
  };
  const setOpened = (opened: Opened | null | undefined): void => {
    if (deepEqual(opened, get().opened)) return;
    // An opened group is also the picked one, and stays picked after it has closed.
    const group = openedGroupId(opened);
    set(group === null ? { opened } : { opened, focusGroup: group, focusPinned: true });
  };
  return {
    ...INITIAL_STATE,
    select,
    setOpened,
    setSliderSteps: (sliderSteps: readonly number[]) => set({ sliderSteps }),
    setSliderStep: (slider: number, step: number) =>
      set({ sliderSteps: Object.assign([...get().sliderSteps], { [slider]: step }) }),
    /** Selects an entity and requests its statechart. Null clears the request once the chart is shown. */
    requestChart: (subject: EntityRef | null) => {
      if (subject) select(subject);
      set({ chartRequest: subject });
    },
    // Most pointer moves stay on the same entity, so notify subscribers only when it changes.
    setHover: (hover: EntityRef | null) => {
      if (!isSameSelection(hover, get().hover)) set({ hover });
    },
    /** Pins the focus to a protection group. Null makes the focus follow the status again. */
    setFocusGroup: (group: GroupId | 'all' | null) => {
      if (openedGroupId(get().opened) !== null)
        setOpened(typeof group === 'number' ? openGroup(group) : undefined);
      set(group === null ? { focusPinned: false } : { focusGroup: group, focusPinned: true });
    },
    /** Moves the focus to a protection group, unless the user has pinned it. */
    autoFocusGroup: (focusGroup: GroupId) => {
      if (!get().focusPinned && get().focusGroup !== focusGroup) set({ focusGroup });
    },
    followTxn: (followedTxn: TxnId | null) => set({ followedTxn }),
    leaveStatement: (leftStatement: Act | null) => {
      if (leftStatement !== get().leftStatement) set({ leftStatement });
    },
    setViewZoom: (change: Partial<ViewZoom>) => {
      const viewZoom = { ...get().viewZoom, ...change };
      if (!deepEqual(viewZoom, get().viewZoom)) set({ viewZoom });
    },
    setLabQuery: (labQuery: string) => set({ labQuery }),
    setAsTable: (asTable: boolean) => set({ asTable }),
    setLegend: (legend: boolean) => set({ legend }),
    setBillOpen: (billOpen: boolean) => set({ billOpen }),
    setZoomable: (zoomable: Zoomable | null) => set({ zoomable }),
    setViewCaption: (viewCaption: ViewCaption | null) => set({ viewCaption }),
    setViewPanel: (viewPanel: HTMLElement | null) => set({ viewPanel }),
    openDialog: (dialog: DialogName | null) => set({ dialog, shareTab: 'link' }),
    openShareDialog: (shareTab: ShareTab) => set({ dialog: 'share', shareTab }),
    openMenu: (menu: EntityRef | null) => set({ menu }),
    setLinkTitle: (linkTitle: string) => set({ linkTitle }),
    setDescribedScenario: (describedScenario: Scenario | null) => set({ describedScenario }),
    setOnline: (online: boolean) => set({ online }),
    setUpdateAvailable: (updateAvailable: boolean) => set({ updateAvailable }),
  };
}

export type UiSlice = Readonly<ReturnType<typeof uiSlice>>;
