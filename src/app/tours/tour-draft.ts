/**
 * The tour that the user is writing. Each edit is applied to the stored draft and names its moment
 * by ID, so two tabs can edit one draft without losing each other's changes.
 */
import * as v from 'valibot';
import { createStore } from 'zustand/vanilla';
import { deepEqual } from '../../base/json-values.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import type { KeyValueStorage } from '../store/storage.ts';
import { StoredValue } from './stored-value.ts';

const STORAGE_KEY = 'redoscope:tour-draft';

const momentSchema = v.object({
  id: v.number(),
  link: v.string(),
  caption: v.string(),
  /** The slots of the segments that were reachable when the moment was added, for its thumbnail. */
  slots: v.optional(v.array(v.string())),
});
const draftSchema = v.object({ title: v.string(), moments: v.array(momentSchema) });

export type DraftMoment = v.InferOutput<typeof momentSchema>;
export type CapturedMoment = Pick<DraftMoment, 'link' | 'slots'>;
type Draft = v.InferOutput<typeof draftSchema>;
type Edit = (draft: Draft) => Draft;

const EMPTY: Draft = { title: '', moments: [] };

interface DraftState {
  readonly draft: Draft;
  /** False if the browser refused to store the last edit. */
  readonly isSaved: boolean;
  /** The edits that discarded something, oldest first. */
  readonly undoSteps: readonly { readonly message: string; readonly revert: Edit }[];
}

const editMoments =
  (change: (moments: DraftMoment[]) => DraftMoment[]): Edit =>
  (draft) => ({ ...draft, moments: change(draft.moments) });

const editMoment = (id: number, fields: Partial<DraftMoment>): Edit =>
  editMoments((moments) => moments.map((each) => (each.id === id ? { ...each, ...fields } : each)));

/** Puts a moment at an index, whether or not the draft already has it. */
const placeMoment = (moment: DraftMoment, index: number): Edit =>
  editMoments((moments) =>
    moments.filter(({ id }) => id !== moment.id).toSpliced(Math.max(0, index), 0, moment),
  );

/** Drops the fields that only the editor uses. */
export const toTour = ({ title, moments }: Tour): Tour => ({
  title,
  moments: moments.map(({ link, caption }) => ({ link, caption })),
});

export class TourDraft {
  readonly state = createStore<DraftState>(() => ({ draft: EMPTY, isSaved: true, undoSteps: [] }));
  readonly #stored: StoredValue<Draft>;

  constructor(storage: () => KeyValueStorage | null) {
    this.#stored = new StoredValue(storage, STORAGE_KEY, draftSchema, EMPTY);
    this.reload();
  }

  /** Reads the stored draft, which another tab may have changed. */
  readonly reload = (): Draft => {
    const latest = { draft: this.#stored.read(), isSaved: this.#stored.isSaved };
    const { draft, isSaved } = this.state.getState();
    if (!deepEqual(latest, { draft, isSaved })) this.state.setState(latest);
    return this.state.getState().draft;
  };

  #apply(edit: Edit): void {
    this.#stored.apply(edit);
    this.reload();
  }

  #applyWithUndo(edit: Edit, message: string, revert: Edit): void {
    this.#apply(edit);
    this.state.setState(({ undoSteps }) => ({ undoSteps: [...undoSteps, { message, revert }] }));
  }

  /** Calls `use` unless another tab has removed the moment. */
  #withMoment(id: number, use: (moment: DraftMoment, index: number) => void): void {
    const { moments } = this.reload();
    const moment = moments.find((each) => each.id === id);
    if (moment) use(moment, moments.indexOf(moment));
  }

  equals = (tour: Tour): boolean => deepEqual(toTour(this.state.getState().draft), tour);

  setTitle = (title: string): void => this.#apply((draft) => ({ ...draft, title }));

  setCaption = (id: number, caption: string): void => this.#apply(editMoment(id, { caption }));

  add(moment: CapturedMoment): void {
    const added = { ...moment, id: Math.random(), caption: '' };
    this.#apply(editMoments((all) => [...all, added]));
  }

  move(id: number, direction: 1 | -1): void {
    this.#apply((draft) => {
      const index = draft.moments.findIndex((each) => each.id === id);
      const moment = draft.moments[index];
      return moment ? placeMoment(moment, index + direction)(draft) : draft;
    });
  }

  remove(id: number): void {
    const edit = editMoments((moments) => moments.filter((each) => each.id !== id));
    this.#withMoment(id, (moment, index) =>
      this.#applyWithUndo(edit, `Removed moment ${index + 1}.`, placeMoment(moment, index)),
    );
  }

  /** Changes what a moment shows, and keeps its caption. */
  replaceMoment(id: number, moment: CapturedMoment): void {
    this.#withMoment(id, ({ link, slots }, index) => {
      const revert = editMoment(id, { link, slots });
      this.#applyWithUndo(editMoment(id, moment), `Replaced moment ${index + 1}.`, revert);
    });
  }

  /**
   * Replaces the whole draft or, without an argument, deletes it. Moments that are added in the
   * meantime, such as by another tab, survive both this edit and its undo.
   */
  replace(tour: Tour = EMPTY): void {
    const before = this.reload();
    const moments = tour.moments.map((moment) => ({ ...moment, id: Math.random() }));
    const isAdded = ({ id }: DraftMoment): boolean =>
      [...before.moments, ...moments].every((each) => each.id !== id);
    const edit: Edit = (now) => ({
      title: tour.title,
      moments: [...moments, ...now.moments.filter(isAdded)],
    });
    const message = tour === EMPTY ? 'Deleted your tour.' : 'Copied the tour to your draft.';
    this.#applyWithUndo(edit, message, (now) => ({
      title: before.title,
      moments: [...before.moments, ...now.moments.filter(isAdded)],
    }));
  }

  undo(): void {
    const { undoSteps } = this.state.getState();
    const last = undoSteps.at(-1);
    if (last) this.#apply(last.revert);
    this.state.setState({ undoSteps: undoSteps.slice(0, -1) });
  }
}
