/** Compares the words of Compare's list, headline, lag track and replica with both systems' histories. */

import { greatest, pairs } from 'd3-array';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { BothCaption } from '../../../analysis/compare/clusters/caption.ts';
import type { DisplayItem, TextItem } from '../../../graphics/scene/drawing/display-list.ts';
import { formatSpan } from '../../../text/time.ts';
import { judgeClaim } from './claim-judge.testkit.ts';
import type { Fact, Histories } from './history.testkit.ts';

export interface Words {
  /** Each action with MySQL's phrase. */
  readonly entries: readonly (readonly [AccountEntry, string])[];
  readonly items: readonly DisplayItem[];
  readonly caption: BothCaption;
  readonly readouts: readonly string[];
}

const ZONE_OF: Readonly<Record<string, string>> = { W: 'A', R1: 'B', R2: 'C' };
const UNITS: Readonly<Record<string, number>> = { µs: 1, ms: 1e3, s: 1e6 };

function parseSpan(text: string, lead: string): number | undefined {
  const [, minutes = 0, value = 0, unit = 's'] =
    new RegExp(`${lead} (?:(\\d+)\\smin ?)?(?:([\\d.]+)\\s(µs|ms|s))?`).exec(text) ?? [];
  return +minutes * 6e7 + +value * UNITS[unit]! || undefined;
}

/** Returns the role of MySQL's instance that a kill hit, if only one system lost the one that writes. */
function unevenRoleOf({ aurora, mysql }: Histories, { action }: AccountEntry) {
  const { act, at } = action!.interventions[0]!;
  const az = act.op === 'crash-zone' ? act.az : act.op === 'crash' && ZONE_OF[act.target];
  const [writer, primary] = [aurora.writerAt(at.timeUs), mysql.writerAt(at.timeUs)];
  const isHit = mysql.crashes.some(([us, id]) => us === at.timeUs && id === `mysql${az}`);
  if (!az) return null;
  if (!writer || !primary || !isHit) return undefined;
  if ((ZONE_OF[writer] === az) === (primary === `mysql${az}`)) return null;
  return primary === `mysql${az}` ? 'primary' : az === 'C' ? 'read replica' : 'standby';
}

function* judgeOutage({ mysql }: Histories, { at, title }: AccountEntry, text: string) {
  const saidUs = parseSpan(text, 'stopped for');
  if (saidUs === undefined || text.includes('so far')) return;
  const times = mysql.commits.map(({ us }) => us);
  const gaps = pairs(times).filter(([from, to]) => from <= at.timeUs + 2e4 && to > at.timeUs);
  const [fromUs, toUs] = greatest(gaps, ([from, to]) => to - from)!;
  // The outage begins with the first write that waits, and its length is rounded.
  const isClose = Math.abs(toUs - fromUs - saidUs) < 4e5 + 0.05 * saidUs;
  yield ['outage', `${title}: ${text}`, isClose, true] satisfies Fact;
  // A standby on a new host must still start its server.
  const maxUs = (id: string) => (id.startsWith('mysql') ? 13e6 : 1e6);
  const [, id] = mysql.healed.findLast(([us, id]) => us <= toUs && us > toUs - maxUs(id)) ?? [];
  const healed = id && (id.startsWith('mysql') ? 'host' : 'disk');
  const said = /until a (\w+) was replaced/.exec(text)?.[1];
  yield [healed ? `replaced ${healed}` : 'not replaced', title, said, healed] satisfies Fact;
}

function* judgeCopy({ mysql, nowUs }: Histories, text: string): Generator<Fact> {
  const isCopied = mysql.states.some(([, state]) => state === 'recovering');
  yield [isCopied ? 'copied' : 'not copied', text, text.includes('copied 10\u00a0GB in'), isCopied];
  const gigabytes = /has copied ([\d.]+) of/.exec(text)?.[1];
  if (!gigabytes) return;
  // At 500 MB/s. Only a kill holds the copy up, and the figure is rounded down.
  const maxGb = (nowUs - mysql.states.find(([, state]) => state === 'copying')![0]) / 2e6;
  const minGb = mysql.crashes.length > 0 ? 0 : maxGb - 1.2;
  yield ['copying', text, minGb <= +gigabytes && +gigabytes <= maxGb, true];
}

function* judgeWord(histories: Histories, entry: AccountEntry, text: string): Generator<Fact> {
  const [aurora, mysql] = [histories.aurora, histories.mysql].map(({ commits }) =>
    commits.find(({ isWord, us }) => isWord && us > entry.at.timeUs),
  );
  const lags = [...(aurora?.shownUs.values() ?? [])].map((us) => us - aurora!.us);
  const said = /had it (?:within )?(\S+\s\S+) (?:of|after)/;
  if (aurora && entry.answer)
    yield [
      'on Aurora’s replicas',
      entry.title,
      said.exec(entry.consequence)?.[1],
      lags.length > 0 ? formatSpan(Math.max(...lags)) : undefined,
    ];
  if (!mysql || !text.includes('committed in')) return;
  const shownUs = mysql.shownUs.get('MySQL');
  yield [
    'on MySQL’s replica',
    entry.title,
    said.exec(text)?.[1],
    shownUs && formatSpan(shownUs - mysql.us),
  ];
  const count = /has ([\d,]+) writes? to do first/.exec(text)?.[1];
  const lacked = lackedByMysql(histories).filter(({ lsn }) => lsn < mysql.lsn);
  if (count) yield ['queue', entry.title, Number(count.replace(',', '')), lacked.length];
}

function lackedByMysql({ mysql: { commits } }: Histories) {
  const last = commits.findLastIndex(({ shownUs }) => shownUs.has('MySQL'));
  return last < 0 ? [] : commits.slice(last + 1);
}

function* judgeLag(histories: Histories, readouts: readonly string[]): Generator<Fact> {
  const { mysql, nowUs } = histories;
  const [openedUs = 0, state] = mysql.states.at(-1) ?? [];
  const said = readouts.find((each) => each.startsWith('MySQL'))?.replace('MySQL: ', '');
  if (state !== 'open') {
    const label = state === 'launching' || state === 'recovering' ? 'starting' : state;
    yield ['no lag', `${state}`, said, label];
    return;
  }
  const last = mysql.commits.findLast(({ shownUs }) => shownUs.has('MySQL'));
  if (!last) return;
  const behindUs = nowUs - (lackedByMysql(histories)[0]?.us ?? nowUs);
  const shownUs = last.shownUs.get('MySQL')!;
  if (behindUs >= 5e4) yield ['behind', 'MySQL', said, `${formatSpan(behindUs)} behind`];
  else if (shownUs > Math.max(openedUs, nowUs - 1e5) && said !== 'no commits')
    yield ['lag', 'MySQL', said?.replace('caught up after ', ''), formatSpan(shownUs - last.us)];
}

/** `one-lag.slow.test.ts` covers a replica that lacks no overdue commit. */
function* judgeDrawnLag(
  text: string | undefined,
  ageUs: number,
  { claim }: Words['caption'],
): Generator<Fact> {
  const behindUs = claim.lagUs?.mysql ?? ageUs;
  if (behindUs >= 5e4) yield ['drawn lag', 'mysqlC', text, formatSpan(behindUs)];
}

function* judgePicture(histories: Histories, { items, entries, caption }: Words): Generator<Fact> {
  const { mysql, nowUs } = histories;
  const textOf = (id: string) => items.find((each): each is TextItem => each.id === id)?.text;
  for (const id of ['A', 'B', 'C'].flatMap((az) => [`mysql${az}`, `ebs${az}`, `mirror${az}`])) {
    const isDown = mysql.down.has(id);
    yield [
      `machine is ${isDown ? 'down' : 'up'}`,
      id,
      /^(down|being replaced|replacing)$/.test(textOf(`${id}.state`) ?? ''),
      isDown,
    ];
  }
  const [drawn, listed] = [
    textOf('ebsC.copy-size'),
    /has copied (\d+)/.exec(entries[0]?.[1] ?? ''),
  ];
  if (drawn && listed) yield ['drawn copy', drawn, Number.parseInt(drawn, 10), Number(listed[1])];
  const lacked = mysql.states.at(-1)?.[1] === 'open' ? lackedByMysql(histories) : [];
  if (!lacked[0]) return;
  const lag = textOf('mysqlC.lag')?.replace(/ (behind|lag)$/, '');
  yield* judgeDrawnLag(lag, nowUs - lacked[0].us, caption);
  // Up to four are being applied, and the commits of the last 2 ms can still be on their way.
  const count = Number(/(\d+) queued/.exec(textOf('mysqlC.state') ?? '')?.[1]);
  const arrived = lacked.filter(({ us }) => us < nowUs - 2_000).length;
  if (count)
    yield ['drawn queue', `${count}`, arrived - 4 <= count && count <= lacked.length, true];
}

function* judgeRoles(
  histories: Histories,
  entry: AccountEntry,
  text: string,
  words: Words,
): Generator<Fact> {
  const role = unevenRoleOf(histories, entry);
  const said = /lost its (.*), (?:not its primary|while)/.exec(text)?.[1] ?? null;
  if (role !== undefined) yield [role ? `lost its ${role}` : 'same role', entry.title, said, role];
  const { id, claim } = words.caption;
  if (!role || entry !== words.entries.at(-1)?.[0] || !claim.isStopped) return;
  const namesWinner = Object.values(claim.isStopped).includes(false);
  yield ['headline', id, !!claim.isUneven && !namesWinner, true];
}

export function* judgeAccount(histories: Histories, words: Words): Generator<Fact> {
  for (const [entry, text] of words.entries) {
    const { act } = entry.action!.interventions[0]!;
    yield* judgeRoles(histories, entry, text, words);
    yield* judgeOutage(histories, entry, text);
    if (act.op === 'add-instance') yield* judgeCopy(histories, text);
    if (entry.action!.word) yield* judgeWord(histories, entry, text);
  }
  yield* judgeClaim(histories, words.caption);
  yield* judgeLag(histories, words.readouts);
  yield* judgePicture(histories, words);
}
