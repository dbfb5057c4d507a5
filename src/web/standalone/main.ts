/** One run as a page of its own: the simple stage, without a server, a network or storage. */
import '../../scenario/load-all-modules.ts';
import './standalone.css';
import { prefersReducedMotion } from '../../app/browser/browser.ts';
import { installConsoleApi } from '../../app/console/console-api.ts';
import { APP_VERSION } from '../../app/console/version.ts';
import { EMPTY_VERDICT } from '../../app/reading/verdict.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { type ParsedScenarioFile, parseScenarioFile } from '../../scenario/files/file.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { watchOlderEngine } from '../embed/older-engine.ts';
import { createOpenInAppLink } from '../embed/surrounding.ts';
import { brand } from '../landing/header.ts';
import { SeekProgressBanner } from '../landing/long-way.ts';
import styles from '../landing/simple.module.css';
import { LandingPage } from '../landing/simple-stage.ts';
import { playFirst } from '../landing/start.ts';
import { explainTerms } from '../landing/terms/term-popover.ts';

/** A frame that may neither leave its page nor open another has no way out. */
const isConfined = (): boolean => origin === 'null' && parent !== window;

/** The link of the present moment; without the address of a published page, what follows that. */
function linkOf(player: RunPlayer, page: string | null): string {
  const ui = { rate: player.rateUs() };
  const link = { run: player.run(), at: player.position(), play: false, title: '', ui };
  return `${page ?? ''}${encodeLink(link)}&simple=1`;
}

/** Shows a run as it was saved. A page that nobody has put one into plays what a first visit sees. */
function show(saved: ParsedScenarioFile | null): void {
  const playing = playFirst(prefersReducedMotion, describeActWithTime);
  const { player, stats } = playing;
  const page = saved?.page ?? null;
  if (saved) {
    const { run, at, rateUs } = saved;
    document.title = `${run.scenario.title}: Redoscope`;
    if (rateUs !== null) player.setRate(rateUs);
    player.open(run, at ?? START_POSITION);
  } else if (!prefersReducedMotion()) player.play();
  const currentLink = (): string => linkOf(player, page);
  const header = createElement('header', styles['header'], brand());
  if (page !== null && !isConfined()) header.append(createOpenInAppLink(currentLink));
  const surrounding = {
    header,
    stage: createElement('main', undefined),
    openQuestions: null,
    openMenu: () => {},
  };
  const stage = new LandingPage(document.body, playing, surrounding);
  stage.show(true);
  new SeekProgressBanner(player).show(true);
  explainTerms(player, { appUrl: isConfined() ? null : page, opensNewTab: true });
  if (player.run().scenario.config.engine !== ENGINE_VERSION) watchOlderEngine(playing, header);
  const console = installConsoleApi(window, {
    player,
    links: { currentLink },
    stats,
    version: APP_VERSION,
    loaded: player.settled(),
    verdict: () => EMPTY_VERDICT,
  });
  console.setDisplayList(() => stage.displayList());
  console.setReady();
}

const file = document.getElementById('run')?.textContent ?? '';
const opened = file.trim() === '' ? null : parseScenarioFile(file);
// A browser that saves the page as it stands has saved an old stage, too.
document.body.replaceChildren();
if (opened?.ok === false) document.body.append(createElement('p', undefined, opened.problem));
else show(opened?.value ?? null);
