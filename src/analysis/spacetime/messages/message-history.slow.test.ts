import { describe, expect, it } from 'vitest';
import { millis } from '../../../sim/engine/time.ts';
import { MessageHistory } from './message-history.ts';
import { findNextPatternEvent } from './message-patterns.ts';
import { interventionAt, recordRun } from './recorded-run.testkit.ts';

describe('MessageHistory', () => {
  it('has exactly the same messages in flight as the cluster view', () => {
    const { history, view } = recordRun(61);
    const inFlight = history.messages.filter(
      ({ arrivedN, lost, dueUs }) => arrivedN === null && (lost === null || dueUs > view.timeUs),
    );
    expect(inFlight.length).toBeGreaterThan(0);
    expect(inFlight.map(({ order }) => order)).toEqual(view.flights.map(({ id }) => id));
  });

  it('lists messages in sending order, each arriving after it was sent', () => {
    const { history } = recordRun(60);
    const sent = history.messages.map(({ sentUs }) => sentUs);
    expect(sent).toEqual(sent.toSorted((a, b) => a - b));
    for (const { sentUs, dueUs, sentN, arrivedN } of history.messages) {
      expect(dueUs).toBeGreaterThan(sentUs);
      if (arrivedN !== null) expect(arrivedN).toBeGreaterThan(sentN);
    }
  });

  it('records why a message was lost, and never marks it as arrived', () => {
    const { history } = recordRun(200, [interventionAt(5, { op: 'drop-next', target: '0/e' })]);
    const lost = history.messages.filter((message) => message.lost !== null);
    expect(lost.map(({ to, lost }) => [to, lost])).toEqual([['0/e', 'dropped by the user']]);
    expect(lost.every(({ arrivedN, reach }) => arrivedN === null && reach < 1)).toBe(true);
  });

  it('records six copies of a redo batch, and an ack from each segment', () => {
    const { history } = recordRun(60);
    const [batch] = history.messages.filter(({ kind }) => kind === 'redo');
    const batchCopies = history.messages.filter(
      ({ kind, first, sentUs }) =>
        kind === 'redo' && first === batch!.first && sentUs === batch!.sentUs,
    );
    expect(batchCopies).toHaveLength(6);
    const acks = history.messages.filter(
      ({ kind, last, group }) => kind === 'ack' && group === batch!.group && last === batch!.last,
    );
    expect(new Set(acks.map(({ from }) => from))).toEqual(new Set(batchCopies.map(({ to }) => to)));
    expect(acks.every(({ txns }) => txns.length > 0)).toBe(true);
  });

  it('flags the messages of a slow host as slow', () => {
    const { history } = recordRun(300, [
      interventionAt(60, { op: 'slow', target: 'B2', on: true }),
    ]);
    const slow = history.messages.filter((message) => history.isSlow(message));
    const onSlowHost = slow.filter(({ from, to }) => /\/[cd]$/.test(from) || /\/[cd]$/.test(to));
    expect(onSlowHost.length).toBeGreaterThan(slow.length / 2);
  });

  it('marks only the fourth ack of each commit as completing the quorum', () => {
    const { history } = recordRun(60);
    const done = history.commits.filter(({ returned }) => returned !== null);
    expect(done.length).toBeGreaterThan(10);
    for (const { acks, closedUs, queuedUs, durableUs, returned } of done) {
      expect(closedUs).toBeLessThanOrEqual(queuedUs);
      expect(durableUs).toBe(returned!.timeUs);
      expect(acks.map(({ completesQuorum }) => completesQuorum)).toEqual(
        acks.map((_, i) => i === 3),
      );
      expect(acks[3]!.atUs).toBeLessThanOrEqual(durableUs!);
    }
  });

  it('records the outage of a crashed writer, and the reopening of the volume', () => {
    const { history } = recordRun(900, [
      interventionAt(20, { op: 'crash', target: 'W' }),
      interventionAt(400, { op: 'restore', target: 'W' }),
    ]);
    const [outage] = history.outages.filter(({ id }) => id === 'W');
    expect(outage!.fromUs).toBe(millis(20));
    expect(outage!.toUs).toBeGreaterThan(millis(400));
    expect(history.events.map(({ action }) => action)).toContain('open');
  });

  it('rebuilds its commits only after one of them has changed', () => {
    const { events } = recordRun(60);
    const history = new MessageHistory();
    const isRebuilt = events.map((event) => {
      const { commits } = history;
      history.read(event);
      return history.commits !== commits;
    });
    const isQuery = events.map(
      ({ envelope, notes }) =>
        envelope.type === 'QUERY' && !notes.some(({ type }) => type === 'mtr-closed'),
    );
    expect(isQuery).toContain(true);
    expect(isRebuilt.filter((_, k) => isQuery[k])).not.toContain(true);
  });

  it('keeps the number of messages within its limit', () => {
    const { history } = recordRun(3_000);
    expect(history.messages.length).toBeLessThanOrEqual(3_750);
    expect(history.messages.length).toBeGreaterThanOrEqual(3_000);
    const txns = history.commits.map(({ txn }) => txn);
    const confirmed = history.messages.flatMap((each) => (each.kind === 'reply' ? each.txns : []));
    expect(txns).toEqual(expect.arrayContaining(confirmed));
    expect(txns.length).toBeLessThan(1_000);
  });
});

describe('the causal cone', () => {
  it('of an acknowledged commit contains the query, four redo messages and four acks', () => {
    const { history } = recordRun(60);
    const [returned] = history.events.filter(({ action }) => action === 'return');
    const commit = history.commits.find(({ lsn }) => lsn === returned!.lsn);
    const { messages, lastEvent } = history.causalConeOf(returned!);
    const kinds = history.messages
      .filter(({ order }) => messages.has(order))
      .map(({ kind }) => kind);
    expect(kinds.toSorted()).toEqual([
      'ack',
      'ack',
      'ack',
      'ack',
      'query',
      ...Array(4).fill('redo'),
    ]);
    const quorumSegments = commit!.acks
      .filter(({ atUs }) => atUs <= commit!.quorumUs!)
      .map(({ segment }) => segment);
    for (const segment of quorumSegments) expect(lastEvent.has(segment)).toBe(true);
    expect([...lastEvent.keys()].filter((id) => id.includes('/')).toSorted()).toEqual(
      quorumSegments.toSorted(),
    );
  });

  it('of a message contains no event later than that message', () => {
    const { history } = recordRun(60);
    for (const message of history.messages.slice(-40)) {
      const { lastEvent } = history.causalConeOf(message);
      const end = message.arrivedN ?? message.sentN;
      for (const n of lastEvent.values()) expect(n).toBeLessThanOrEqual(end);
    }
  });
});

describe('the message pattern search', () => {
  it('finds patterns in both directions, and returns null when there is none', () => {
    const { eventSource } = recordRun(60);
    const first = findNextPatternEvent(eventSource, 'Quorum write', 0, 1);
    const second = findNextPatternEvent(eventSource, 'Quorum write', first!.count, 1);
    expect(findNextPatternEvent(eventSource, 'Quorum write', second!.count, -1)).toBe(first);
    expect(findNextPatternEvent(eventSource, 'Page read', 0, 1)).not.toBeNull();
    expect(findNextPatternEvent(eventSource, 'Failover', 0, 1)).toBeNull();
    expect(
      findNextPatternEvent(eventSource, 'Recovery', eventSource.cachedRange().to, -1),
    ).toBeNull();
  });

  it('finds gap repair after a lost batch, and recovery after a crash', () => {
    const gap = recordRun(700, [interventionAt(5, { op: 'drop-next', target: '0/e' })]);
    expect(findNextPatternEvent(gap.eventSource, 'Gap repair', 0, 1)).not.toBeNull();
    const crash = recordRun(1_500, [
      interventionAt(20, { op: 'crash', target: 'W' }),
      interventionAt(400, { op: 'restore', target: 'W' }),
    ]);
    expect(findNextPatternEvent(crash.eventSource, 'Recovery', 0, 1)).not.toBeNull();
  });
});
