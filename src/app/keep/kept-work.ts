/**
 * Keeps the user's work that no link holds, for the life of the tab. Each part of the app puts its
 * work here under a key, and reads it back after a reload. The current run is not among them: it is
 * in the address bar, and the last fragment has first claim on session storage.
 */
import * as v from 'valibot';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { formatList } from '../../text/format.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { AppStore } from '../store/app-store.ts';
import { historiesSchema, positionSchema } from './history-codec.ts';

export interface Work {
  /** Any JSON value. */
  readonly value: unknown;
  /** Names the work if it cannot be kept. Null if its loss would cost the user nothing. */
  readonly label: string | null;
}

const entries = v.object({ ids: v.array(v.number()), histories: historiesSchema });
const experiment = v.object({
  histories: historiesSchema,
  at: positionSchema,
  rateUs: v.number(),
  isLive: v.boolean(),
});

/** Each kind of kept work, by its key. If storage cannot hold everything, the earlier ones come first. */
const WORK_SCHEMAS = {
  sql: v.object({
    sessions: v.array(v.object({ id: v.number(), endpoint: v.string(), draft: v.string() })),
    activeSession: v.number(),
    replacedDrafts: v.array(v.string()),
  }),
  preview: v.array(v.object({ id: v.string(), text: v.string() })),
  branches: entries,
  '10 GB': experiment,
  '1 TB': experiment,
  settings: v.object({
    over: v.unknown(),
    // It is used only over the same settings, so it has their shape. Applying it validates it.
    config: v.custom<ClusterConfig>(() => true),
    problems: v.array(v.tuple([v.string(), v.object({ text: v.string(), problem: v.string() })])),
  }),
  log: v.array(v.string()),
  'log-table': v.object({ text: v.string(), over: v.unknown() }),
  'earlier-branches': entries,
};

type WorkKey = keyof typeof WORK_SCHEMAS;
type KeptValue<K extends WorkKey> = v.InferOutput<(typeof WORK_SCHEMAS)[K]>;

type WorkSource = () => Work | null;

interface WorkTab {
  readSession(key: string): string | null;
  /** Does nothing if storage is full or blocked. */
  writeSession(key: string, value: string | null): void;
  onUnload(listener: () => void): void;
}

const storageKey = (key: WorkKey | 'lost' | 'reserve'): string => `redoscope:kept:${key}`;

const SAVE_DELAY_MS = 1_000;
/** Room that stays free for the links of history entries, and for the list of what was not kept. */
const RESERVED_CHARS = 100_000;
const CAUSE = 'because browser storage is full or blocked';

function parseOrNull<S extends v.GenericSchema>(
  schema: S,
  input: unknown,
): v.InferOutput<S> | null {
  const parsed = v.safeParse(schema, input);
  return parsed.success ? parsed.output : null;
}

export class KeptWork {
  readonly #tab: WorkTab | null;
  readonly #frames: FrameScheduler;
  readonly #store: AppStore;
  readonly #sources = new Map<WorkKey, WorkSource>();
  /** The labels of the work that the last save could not store. */
  #unsaved: readonly string[] = [];
  #isSaveScheduled = false;

  /** Without a tab, as in an embed, work lasts only as long as the page. */
  constructor(tab: WorkTab | null, frames: FrameScheduler, store: AppStore) {
    this.#tab = tab;
    this.#frames = frames;
    this.#store = store;
  }

  /** Call this after the address bar has started, so that it saves its fragment first. */
  start(): void {
    this.#tab?.onUnload(() => this.#save());
    // A hidden tab may be discarded without being unloaded.
    this.#frames.onVisibilityChange(() => this.#frames.isVisible() || this.#save());
    const lost = parseOrNull(v.array(v.string()), this.#readStored('lost'));
    if (lost) this.#warn(`The reload could not keep ${formatList(lost)}, ${CAUSE}.`);
    this.#tab?.writeSession(storageKey('lost'), null);
  }

  /** Returns null if nothing is kept, or if another release has kept it in another form. */
  read<K extends WorkKey>(key: K): KeptValue<K> | null {
    const source = this.#sources.get(key);
    return parseOrNull(WORK_SCHEMAS[key], source ? source()?.value : this.#readStored(key));
  }

  /** Replaces the work under a key. `source` is called at every save, so it can defer costly encoding. */
  put(key: WorkKey, source: WorkSource): void {
    this.#sources.set(key, source);
    if (this.#isSaveScheduled || !this.#tab) return;
    this.#isSaveScheduled = true;
    // Saving early lets the user learn of a full storage before they reload.
    this.#frames.after(SAVE_DELAY_MS, () => {
      this.#isSaveScheduled = false;
      this.#save();
    });
  }

  #readStored = (key: WorkKey | 'lost'): unknown =>
    parseOrNull(v.pipe(v.string(), v.parseJson()), this.#tab?.readSession(storageKey(key)));

  #save(): void {
    const tab = this.#tab;
    if (!tab || this.#sources.size === 0) return;
    for (const key of this.#sources.keys()) tab.writeSession(storageKey(key), null);
    tab.writeSession(storageKey('reserve'), ' '.repeat(RESERVED_CHARS));
    const unsaved = (Object.keys(WORK_SCHEMAS) as WorkKey[]).flatMap((key) => {
      const work = this.#sources.get(key)?.();
      if (!work) return [];
      tab.writeSession(storageKey(key), JSON.stringify(work.value));
      return tab.readSession(storageKey(key)) === null ? (work.label ?? []) : [];
    });
    tab.writeSession(storageKey('reserve'), null);
    tab.writeSession(storageKey('lost'), unsaved.length > 0 ? JSON.stringify(unsaved) : null);
    if (unsaved.some((label) => !this.#unsaved.includes(label)))
      this.#warn(`A reload will keep this run, but not ${formatList(unsaved)}, ${CAUSE}.`);
    this.#unsaved = unsaved;
  }

  #warn = (text: string): void => this.#store.getState().toast(text, { tone: 'problem' });
}
