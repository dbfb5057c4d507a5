/** Judges the readouts and Inspect at one moment of a run. */

import { max, min, sum } from 'd3-array';
import { formatLag, type Moment, readMoment } from '../../../analysis/metrics/moment.ts';
import { readLags } from '../../../analysis/metrics/replica-lag.ts';
import { millis } from '../../../sim/engine/time.ts';
import { formatSpan } from '../../../text/time.ts';
import { entityDetails } from '../../../web/workbench/inspector/facts/entity-details.ts';
import { volumeSummaryFacts } from '../../../web/workbench/inspector/facts/volume-facts.ts';
import { OVERDUE_US } from './lag-log.testkit.ts';
import type { Snapshot } from './snapshot.testkit.ts';
import { check, checkText, type Evidence, type Verdict } from './verdict.testkit.ts';

/** From this wait on, Inspect shows it in place of the lag. */
const INSPECT_WAIT_US = millis(100);

const longestUs = (us: number, times: readonly number[]): number => us - (min(times) ?? us);

/** The outages themselves are judged in `clients/random-runs.slow.test.ts`, and by the sweep of claims. */
const isInOutage = ({ account }: Evidence, us: number): boolean =>
  account.writes.some(
    ({ kind, fromUs, blockedFromUs, toUs, isOpen }) =>
      (kind === 'stopped' ? fromUs : (blockedFromUs ?? Infinity)) <= us && (isOpen || us < toUs),
  );

function judgeCommit(evidence: Evidence, { us, openWrites }: Snapshot, { commit }: Moment) {
  const { ended, limitUs } = evidence.writes;
  const waitUs = longestUs(us, openWrites);
  if (waitUs >= limitUs)
    return [
      checkText('wait so far', commit.value, `${formatSpan(waitUs)} so far`),
      checkText('waiting count', parseInt(commit.detail.replace(',', ''), 10), openWrites.length),
    ];
  if (isInOutage(evidence, us)) {
    const waits = openWrites.map((beganUs) => `${formatSpan(us - beganUs)} so far`);
    return [checkText('outage', commit.value, 'cannot commit', ...waits)];
  }
  const past = ended.filter(({ endUs, outcome }) => endUs <= us && outcome !== 'answered');
  const texts = past
    .filter(({ endUs }) => endUs === past.at(-1)?.endUs)
    .map(({ outcome, beganUs, endUs, txn }) => {
      const time = formatSpan(endUs - beganUs);
      if (outcome === 'committed') return `${time}, transaction ${txn}`;
      return `${outcome === 'failed' ? 'failed' : 'no answer'}, after ${time}`;
    });
  const allowed = texts.length > 0 ? texts : ['–, no commit yet'];
  const kind = `last write ${past.at(-1)?.outcome ?? 'none'}`;
  return [checkText(kind, `${commit.value}, ${commit.detail}`, ...allowed)];
}

function judgeCopies({ groups }: Snapshot, { copies }: Moment): readonly Verdict[] {
  const left = parseInt(copies.value, 10);
  const failed = groups.filter(({ hasQuorum }) => !hasQuorum);
  const isSomeGroups = groups.some((each) => each.min <= left && left <= each.max);
  const isWorst = (failed.length > 0 ? failed : groups).every((each) => left <= each.max);
  const isExact = groups.every((each) => each.min === each.max);
  const truth = `the engine has ${[...new Set(groups.map((each) => `${each.min}–${each.max}`))]}`;
  return [
    check('copies', isSomeGroups && isWorst, `“${copies.value}”, but ${truth}`),
    ...(isExact ? [checkText('copies quorum', copies.isFault, failed.length > 0)] : []),
  ];
}

function judgeLag(evidence: Evidence, snapshot: Snapshot, id: string, text: string): Verdict {
  const { us, replicas, labels, hasWriter } = snapshot;
  const own = labels.get(id) ?? ['removed'];
  const replica = replicas.get(id);
  const gaps = own.filter((label) => !/writer$|replica$|^partly|^drops/.test(label));
  const judge = (kind: string, ...allowed: string[]) =>
    checkText(kind, `${id} ${text}`, ...allowed.map((each) => `${id} ${each}`));
  if (!replica) {
    const isStopped = own.some((label) => /down|starting|removed|fenced/.test(label));
    return isStopped ? judge('lag dead', ...own, 'promoted') : judge('lag promoted', 'promoted');
  }
  const { lacksSinceUs = us, latest, isCutOff } = replica;
  if (us - lacksSinceUs >= OVERDUE_US)
    return judge('lag behind', `${formatSpan(us - lacksSinceUs)} behind`);
  if (isCutOff) return judge('lag cut off', ...gaps, 'partitioned from writer');
  if (isInOutage(evidence, us))
    return judge('lag idle', ...gaps, 'no commits', ...(hasWriter ? [] : ['no writer']));
  if (!latest) return judge('lag none', ...gaps, 'no redo yet');
  if (text.startsWith('at most')) {
    const higher = evidence.lags.lags.get(id)!.filter(({ lagUs }) => lagUs >= latest.lagUs);
    return judge('lag thinned', ...new Set(higher.map((e) => `at most ${formatSpan(e.lagUs)}`)));
  }
  const lag = formatSpan(latest.lagUs);
  return latest.lagUs >= OVERDUE_US
    ? judge('lag caught up', ...gaps, `caught up after ${lag}`)
    : judge('lag measured', ...gaps, lag);
}

function* judgeLags(evidence: Evidence, snapshot: Snapshot, { lag }: Moment): Iterable<Verdict> {
  const { us, replicas } = snapshot;
  const texts = new Map(readLags(evidence.account, us).map((each) => [each.id, formatLag(each)]));
  for (const id of new Set([...texts.keys(), ...replicas.keys()]))
    yield judgeLag(evidence, snapshot, id, texts.get(id) ?? 'nothing');
  const [, count, atMost] = /(\d+) others? at most (.+)/.exec(lag.detail) ?? [];
  if (atMost) {
    const named = `${lag.value} ${lag.detail}`.split(/[ ,]/);
    const rest = readLags(evidence.account, us).flatMap((each) =>
      'lagUs' in each && !named.includes(each.id) ? each.lagUs : [],
    );
    yield checkText(
      'lag of the rest',
      `${count} ${atMost}`,
      `${rest.length} ${formatSpan(max(rest) ?? 0)}`,
    );
  }
  const ages = [...replicas].map(([id, { lacksSinceUs = us }]) => ({ id, us: us - lacksSinceUs }));
  const worstUs = max(ages, (each) => each.us) ?? 0;
  if (worstUs >= OVERDUE_US) {
    const worst = ages.filter((each) => each.us === worstUs);
    const allowed = worst.map(({ id }) => `${id} ${formatSpan(worstUs)} behind`);
    yield checkText('worst lag', lag.value, ...allowed);
  } else {
    const named = [...texts].map(([id, text]) => `${id} ${text}`);
    yield checkText('worst lag', lag.value, ...named, replicas.size > 0 ? '–' : 'no replica');
  }
}

const isUntroubled = (label: string): boolean => ['up', 'writer', 'replica'].includes(label);

const isHealing = (label: string): boolean => label === 'copying' || label === 'catching up';

/** The lane counts the nodes with a fault. Without any, it says whether some copy is being healed. */
function judgeZoneLane(label: string, nodes: readonly (readonly string[])[]): Verdict {
  const parts = label.includes('node')
    ? label.split(', ').map((part) => part.split(/\snodes? /))
    : [];
  const count = (test: (labels: readonly string[]) => boolean) => nodes.filter(test).length;
  const faultCount = count((labels) => labels.some((each) => each !== 'up' && !isHealing(each)));
  const word = nodes.flat().some(isHealing) ? 'copying' : 'up';
  // The few nodes of a small zone share a lane only while all have one state.
  if (nodes.length <= 4)
    return check(
      'zone lane',
      nodes.every((each) => each.includes(label)),
      `“${label}”, but its nodes are ${nodes.join('; ')}`,
    );
  const holds =
    (faultCount > 0 || label === word) &&
    sum(parts, ([number]) => Number(number)) === faultCount &&
    parts.every(([number, state = '']) => Number(number) <= count((each) => each.includes(state)));
  return check('zone lane', holds, `“${label}”, but its nodes are ${nodes.join('; ')}`);
}

/** The lane may stand only for replicas that start or run. */
function judgeAddedLane(label: string, replicas: readonly (readonly string[])[]): Verdict {
  const has = (pattern: RegExp) => (labels: readonly string[]) =>
    labels.some((each) => pattern.test(each));
  const holds =
    label === 'some starting'
      ? replicas.every(has(/^(replica|starting)$/)) && replicas.some(has(/^(starting|attaching)$/))
      : replicas.every(has(/^replica$/)) && (parseInt(label, 10) || 0) === replicas.length;
  return check('added lane', holds, `“${label}”, but they are ${replicas.join('; ')}`);
}

function* judgeLanes(
  { snapshots }: Evidence,
  { labels }: Snapshot,
  { lanes }: Moment,
): Iterable<Verdict> {
  const isAdded = (id: string) =>
    /^R/.test(id) && !snapshots[0]?.labels.get(id)?.includes('replica');
  const added: (readonly string[])[] = [];
  const shown = new Map(lanes.map(({ name, label }) => [name, label]));
  const zones = new Map<string, (readonly string[])[]>();
  for (const [id, allowed] of labels) {
    const label = shown.get(id);
    const zone = [`Zone ${id[0]}`, `Other ${id[0]}`].find((name) => shown.has(name));
    if (label !== undefined)
      yield checkText(`lane ${label}`, `${id} ${label}`, ...allowed.map((each) => `${id} ${each}`));
    else if (shown.has('Added') && isAdded(id)) added.push(allowed);
    else if (zone) zones.set(zone, [...(zones.get(zone) ?? []), allowed]);
    else yield check('no lane', allowed.some(isUntroubled), `${id} is ${allowed}`);
  }
  if (shown.has('Added')) yield judgeAddedLane(shown.get('Added')!, added);
  for (const [zone, nodes] of zones) yield judgeZoneLane(shown.get(zone)!, nodes);
}

function* judgeInspect(evidence: Evidence, snapshot: Snapshot, moment: Moment): Iterable<Verdict> {
  const { us, view, groups, replicas, openWrites, openStatements } = snapshot;
  const at = { account: evidence.account, us };
  const facts = new Map(volumeSummaryFacts(view, at).map(({ label, value }) => [label, value]));
  const waitUs = longestUs(us, [...openWrites, ...openStatements]);
  yield waitUs > INSPECT_WAIT_US
    ? checkText('inspect wait', facts.get('Max client wait'), formatSpan(waitUs))
    : checkText('inspect max lag', facts.get('Max replica lag'), moment.lag.value);
  const up = parseInt(String(facts.get('Copies up')), 10);
  const [low, high] = [sum(groups, (each) => each.min), sum(groups, (each) => each.max)];
  yield check('inspect segments', low <= up && up <= high, `${up} are up, not ${low}–${high}`);
  for (const id of replicas.keys()) {
    const details = entityDetails(view, { kind: 'instance', id }, undefined, at);
    const lag = details?.keyFacts?.find(({ label }) => label === 'Replica lag');
    yield { ...judgeLag(evidence, snapshot, id, String(lag?.value)), kind: 'inspect lag' };
  }
}

export function judgeMoment(evidence: Evidence, snapshot: Snapshot): readonly Verdict[] {
  const moment = readMoment(evidence.account, snapshot.us);
  return [
    ...judgeCommit(evidence, snapshot, moment),
    ...judgeCopies(snapshot, moment),
    ...judgeLags(evidence, snapshot, moment),
    ...judgeLanes(evidence, snapshot, moment),
    ...judgeInspect(evidence, snapshot, moment),
  ];
}
