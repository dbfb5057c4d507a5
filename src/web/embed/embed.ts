import { browserFrameScheduler } from '../../app/browser/browser.ts';
import {
  createPlayer,
  DEFAULT_PLAYER_HOOKS,
  type PlayerHandle,
} from '../../app/player/begin-playing.ts';
import { needsManualRecovery } from '../../app/reading/standstill.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import { browserUrl } from '../../app/url/browser-address.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import {
  createLandingRun,
  LANDING_SIM_US_PER_SECOND,
  LANDING_START_POSITION,
} from '../../scenario/first-run.ts';
import { decodeLink, encodeLink, newerEngineWarning } from '../../scenario/links/link.ts';
import type { LinkContent } from '../../scenario/links/payload.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import type { Result } from '../../sim/engine/result.ts';
import { SeekProgressBanner } from '../landing/long-way.ts';
import { LandingPage } from '../landing/simple-stage.ts';
import { explainTerms } from '../landing/terms/term-popover.ts';
import { commandsFor } from './commands.ts';
import styles from './embed.module.css';
import { type Embedding, readEmbedding } from './embedding.ts';
import { onceVisible, pauseWhenOffscreen } from './in-sight.ts';
import { embedCaptionHeight, embeddedHeader } from './surrounding.ts';
import { emitEmbedEvent, listen, passKeysOn } from './talk.ts';
import { EmbedNotifier } from './teller.ts';

interface Read {
  readonly link: LinkContent;
  readonly problems: readonly string[];
}

/** The run of an address; what a first visit sees where it names none. */
function readLink({ run, from, problems }: Embedding): Result<Read> {
  if (run === '') {
    const link = {
      run: createLandingRun(),
      at: from ?? LANDING_START_POSITION,
      play: false,
      title: '',
      ui: {},
    };
    return { ok: true, value: { link, problems } };
  }
  const opened = decodeLink(run);
  if (!opened.ok) return opened;
  const { link, adjusted, madeWith } = opened.value;
  const notice = newerEngineWarning(madeWith) ?? [];
  return {
    ok: true,
    value: { link: { ...link, at: from }, problems: [...problems, ...adjusted].concat(notice) },
  };
}

/** Opens the run at the beginning of its stretch; it plays by itself once it is in sight, if it was asked to. */
function play(
  { run, at, ui }: LinkContent,
  embedding: Embedding,
  reducedMotion: () => boolean,
): PlayerHandle {
  const playing: PlayerHandle = createPlayer(pauseWhenOffscreen(browserFrameScheduler), run, {
    ...DEFAULT_PLAYER_HOOKS,
    reducedMotion,
    skipsIdleTime: () => !needsManualRecovery(playing.player.view()),
    describeAct: describeActWithTime,
  });
  const { player } = playing;
  const rate = ui['rate'];
  player.setRate(
    typeof rate === 'number' && rate >= 1 && rate <= 1e9 ? rate : LANDING_SIM_US_PER_SECOND,
  );
  player.open(run, at ?? undefined, embedding.until?.timeUs);
  if (embedding.plays && !reducedMotion())
    onceVisible(document.body, async () => {
      // The way to a late moment takes longer than a frame.
      if (await player.settled()) player.play();
    });
  return playing;
}

/** The simple stage with less around it. */
function show({ link, problems }: Read, embedding: Embedding, playing: PlayerHandle): void {
  const { player } = playing;
  const linkHere = (): string => {
    const here = { ...link, run: player.run(), at: player.position() };
    return `${browserUrl.base()}${encodeLink(here)}&simple=1`;
  };
  let selected = '';
  const select = ({ kind, id }: EntityRef): void => {
    if (selected === `${kind} ${id}`) return;
    selected = `${kind} ${id}`;
    emitEmbedEvent('select', { kind, id });
  };
  const header = embeddedHeader(problems, linkHere);
  const stage = new LandingPage(document.body, playing, {
    header,
    // What the page around it is mainly about is that page's business.
    stage:
      parent === window
        ? createElement('main', undefined)
        : Object.assign(createElement('div', undefined), { role: 'group' }),
    openQuestions: null,
    openMenu: select,
  });
  // A press does not give every browser's buttons the focus.
  for (const turn of ['focusin', 'click'])
    stage.root.addEventListener(turn, ({ target }) => {
      const { kind, target: id } = (target as HTMLElement).dataset;
      if (kind && id) select({ kind: kind as EntityRef['kind'], id });
    });
  stage.root.classList.add(styles['embedded'] ?? '');
  stage.root.dataset['show'] = embedding.show;
  stage.reserveCaptionSpace(embedCaptionHeight(embedding.show));
  stage.show(true);
  new SeekProgressBanner(player).show(true);
  explainTerms(player, { appUrl: browserUrl.base(), opensNewTab: true });
  const notifier = new EmbedNotifier(player, () => stage.says, problems);
  // A press may change the sentence and leave the run where it is.
  new MutationObserver(() => notifier.changed()).observe(
    stage.root.querySelector('#says') as Node,
    {
      childList: true,
    },
  );
  listen(commandsFor(player, notifier));
  if (link.run.scenario.config.engine !== ENGINE_VERSION)
    void import('./older-engine.ts').then(({ watchOlderEngine }) =>
      watchOlderEngine(playing, header),
    );
}

/** Nothing else is shown in place of a run that cannot be opened: whoever embeds it has to see why. */
function showProblem(problem: string, { problems, run }: Embedding): void {
  const appLink = (): string => browserUrl.base() + run;
  const header = embeddedHeader([problem, ...problems], appLink);
  header.classList.add(styles['alone'] ?? '');
  document.body.append(header);
  listen(problem);
  emitEmbedEvent('ready', { problems: [problem, ...problems] });
}

function wear(theme: unknown): void {
  const { dataset } = document.documentElement;
  if (theme === 'light' || theme === 'dark') dataset['theme'] = theme;
  else delete dataset['theme'];
}

/** Goes where the page around this one leads: to other colours at once, to anything else by beginning anew. */
function follow(embedding: Embedding): void {
  const all = (of: Embedding): string => JSON.stringify({ ...of, theme: null });
  addEventListener('hashchange', () => {
    const next = readEmbedding(location.hash);
    if (all(next) === all(embedding)) wear(next.theme);
    else location.reload();
  });
}

/** A run in somebody else's page, as its address asks for it. Keeps nothing in the browser. */
export function embed(root: HTMLElement, reducedMotion: () => boolean): void {
  // Whoever talks to an embedded run does so by messages.
  delete window.redoscope;
  const embedding = readEmbedding(location.hash);
  follow(embedding);
  passKeysOn();
  const read = readLink(embedding);
  root.replaceChildren();
  if (!read.ok) {
    showProblem(read.problem, embedding);
    return;
  }
  const { link } = read.value;
  wear(embedding.theme ?? link.ui['theme']);
  show(read.value, embedding, play(link, embedding, reducedMotion));
}
