/** Reads what each view says about the reader's word, through the functions that its component calls. */

import { deriveLogCopies } from '../../../analysis/log/log-copies.ts';
import { LogHistory } from '../../../analysis/log/log-history.ts';
import { readOwnWrites } from '../../../analysis/log/own-writes.ts';
import { runFiguresOf } from '../../../analysis/metrics/run-figures.ts';
import { recapRun } from '../../../analysis/spacetime/excerpt/recap.ts';
import { recordExcerpt } from '../../../analysis/spacetime/excerpt/record-excerpt.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { pictureOf } from '../../../app/sandbox/picture.testkit.ts';
import type { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import type { SandboxScreen } from '../../../app/sandbox/sandbox-screen.ts';
import { TransactionReader } from '../../../app/tracing/transaction-reader.ts';
import { memoize } from '../../../base/memoize.ts';
import { maxStretchesIn } from '../../../graphics/scene/log/fit-stretches.ts';
import { renderLogPicture } from '../../../graphics/scene/log/log-picture.ts';
import { sceneTexts, testViewport } from '../../../graphics/scene/texts.testkit.ts';
import { latestWord } from '../../../scenario/acts/written-words.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import type { TwoClusters } from '../compare/driver.testkit.ts';
import type { Truth } from './oracle.testkit.ts';

export const WORD = 'mango';

export type Page = TwoClusters & { readonly presenter: SandboxPresenter };

function finish<T>(work: Iterator<unknown, T>): T {
  for (let step = work.next(); ; step = work.next()) if (step.done) return step.value;
}

const sentencesOf = ({ headline, detail }: { headline: string; detail: string }) =>
  `${headline} ${detail}`.split(/(?<=\.) /);

function accountAtPlayhead({ app, player }: Page) {
  const { account } = accountFeedOf(app.playing).accountAt(player.position())!;
  // After a seek back, the account also lists the actions to come, which may write the word again.
  const past = account.entries.filter(({ isAhead }) => !isAhead);
  return { account, past, entry: past.findLast(({ action }) => action?.word === WORD)! };
}

const listedAccount = ({ app }: Page) => accountFeedOf(app.playing).state.getState().account!;

const wordOf = ({ player }: Page) => latestWord(player.run(), player.position());

const draw = memoize((screen: SandboxScreen) => pictureOf(screen));

const FITTED = { selected: null, hovered: null, columnPx: null, scrollColumns: 0, cursor: null };

function readLog(page: Page): readonly string[] {
  const { player } = page;
  const viewport = testViewport();
  const history = new LogHistory();
  for (const event of player.events(undefined, player.position())) history.read(event);
  const [view, writes, account] = [player.view(), player.writes(), listedAccount(page)];
  const source = player.inspect((world) => ({
    ...readOwnWrites(writes, view, world, wordOf(page)),
    ...{ view, history, account, firstLsn: world.network.cluster.firstLsn },
  }));
  const choices = { group: null, selected: null, maxStretches: maxStretchesIn(viewport.widthPx) };
  const { scene } = renderLogPicture(deriveLogCopies(source, choices), FITTED, viewport);
  return sceneTexts(scene).filter((text) => text.startsWith(`your “${WORD}”`));
}

/** Each returns the view's sentences about the word. */
export const VIEWS = {
  stepper({ presenter }) {
    const { steps, caption } = presenter.screen();
    if (!steps) return [];
    const current = steps.items.find(({ isCurrent }) => isCurrent);
    const texts = [...sentencesOf(caption), current?.label ?? '', caption.subject?.label ?? ''];
    // Messages and connections are lost too, and machines fail.
    return [texts.filter((text) => !/message|failed|dropped/i.test(text)).join(' | ')];
  },
  sandbox({ presenter }) {
    const { steps, caption } = presenter.screen();
    return steps ? [] : [`${caption.headline} ${caption.detail}`];
  },
  picture: ({ presenter }) =>
    /Your word “[^.]+\./.exec(draw(presenter.screen()).description)?.slice(0, 1) ?? [],
  entry: (page) => [accountAtPlayhead(page).entry.clauses[0]?.text ?? ''],
  summary(page) {
    const { summary } = accountAtPlayhead(page).account;
    return [`${summary?.headline} ${summary?.detail}`];
  },
  metrics(page) {
    const { account, entry } = accountAtPlayhead(page);
    // The figures count writes, so they single out the word only if no other went unanswered.
    if (account.unanswered.length !== 1 || entry.answer?.outcome !== 'unknown') return [];
    return runFiguresOf(account)
      .map(({ label }) => label)
      .filter((label) => /^(Outcome|Writes (?!waiting|failed))/.test(label));
  },
  log: readLog,
  recap(page) {
    const { player } = page;
    const [account, writes, view] = [listedAccount(page), player.writes(), player.view()];
    return player.inspect((world) => recapRun(account, wordOf(page), writes, world, view))
      .wordTexts;
  },
  excerpt(page) {
    const { player } = page;
    const { account, past } = accountAtPlayhead(page);
    const [entry, toUs] = [past.at(-1)!, player.position().timeUs];
    // An excerpt is only ever shown at the end of an instant.
    if (player.inspect((world) => world.hasEventBy(endOfInstant(toUs)))) return [];
    const scope = { source: player, account, entry, toUs };
    return finish(recordExcerpt(scope, player.writes().own, null)).wordTexts;
  },
  compare({ read }) {
    const both = read();
    if (!both?.race) return [];
    const { caption, model } = both;
    const sentences = sentencesOf(caption).filter((each) => /Aurora|both|Neither/i.test(each));
    return [[...sentences, model.results.aurora.wordings[0]].join(' | ')];
  },
  inspect({ player }, { txn }) {
    if (txn === undefined) return [];
    const lookup = finish(new TransactionReader(player, txn).read());
    if (lookup.kind !== 'found') return [lookup.kind];
    const { failure, doneAt } = lookup.trace;
    return [failure ?? (doneAt.returned ? 'confirmation sent' : 'under way')];
  },
} satisfies Record<string, (page: Page, truth: Truth) => readonly string[]>;

/** Returns the nodes with the word's mark, or null while the steps show the word in their logs instead. */
export function readMarks({ presenter }: Page): readonly string[] | null {
  const { items, model } = draw(presenter.screen());
  const nodes = items.flatMap(({ id }) => /^word\.on-([A-C]\d+)$/.exec(id)?.[1] ?? []);
  return model.word?.isFollowed ? null : nodes;
}

export type View = keyof typeof VIEWS;
