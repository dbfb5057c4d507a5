/**
 * Checks the clients' experience against their queries and replies, as a packet capture would show
 * them. It shares no code with the recorder, and reads no actor's state.
 */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { QueryMessage, QueryReply } from '../../../sim/aurora/messages/messages.ts';
import type { ClientExperience, Stretch } from './experience.ts';

interface Exchange {
  readonly kind: string;
  readonly server: string;
  readonly isPooled: boolean;
  readonly isWorkload?: boolean;
  readonly needsWriter?: boolean | undefined;
  readonly sentUs: number;
  endUs: number;
  reply?: QueryReply;
  /** The server's log explains a wait: the statement met a lock, or was still running. */
  metLock?: true;
  ranUntilUs?: number;
}

const writes = ({ kind }: { kind: string }) =>
  /^(insert|update|delete|commit|create|alter|drop|truncate)/.test(kind);

export class WireOracle {
  readonly #exchanges: Exchange[] = [];
  readonly #open = new Map<number | null, Exchange>();
  readonly #commitTimes: number[] = [];
  /** When each commit's write was sent. A raw write has no query. */
  readonly #sendTimes: (number | undefined)[] = [];
  readonly #lastWriteUs = new Map<number | null, number>();
  /** The times at which a wait can begin. */
  readonly #startTimes = new Set<number>();
  #sendsRawWrites = false;

  read(event: AuroraEvent): void {
    const { envelope, timeUs, sent } = event;
    if (/^(app|you)/.test(envelope.to)) this.#startTimes.add(timeUs);
    if (envelope.type === 'REPLY' && event.accepted) this.#receive(envelope.message, event);
    this.#readNotes(event);
    for (const { message, from, to } of sent) {
      if (message.type === 'RAW') this.#startTimes.add(timeUs);
      this.#sendsRawWrites ||= message.type === 'RAW';
      if (message.type !== 'QUERY' || from === to) continue;
      this.#close(message.session, timeUs);
      const { kind } = message.statement;
      this.#timeWrite(message, from, timeUs);
      const exchange = {
        kind,
        server: to,
        isPooled: from === 'application',
        isWorkload: /^app\d/.test(from),
        needsWriter: message.needsWriter,
        sentUs: timeUs,
        endUs: Infinity,
      };
      this.#open.set(message.session, exchange);
      this.#exchanges.push(exchange);
    }
  }

  /** Returns the claims that the capture contradicts. A silence of `limitUs` must be an outage. */
  contradictions(experience: ClientExperience, untilUs: number, limitUs: number): string[] {
    const { writes: lane, reads, outcomes, commits } = experience;
    const outages = lane.filter(({ kind }) => kind === 'stopped');
    const unanswered = this.#exchanges.filter(
      (each) =>
        writes(each) &&
        (each.reply ? each.reply.lost && !each.reply.refused : each.endUs <= untilUs),
    );
    const errors = this.#exchanges.filter((each) => writes(each) && each.reply?.problem);
    const hasOtherClients = this.#sendsRawWrites || this.#exchanges.some((each) => each.isPooled);
    const selects = this.#exchanges.filter(({ kind }) => kind === 'select');
    const isBad = (each: Exchange) =>
      each.reply?.lost || Math.min(each.endUs, untilUs) - each.sentUs >= limitUs;
    return [
      ...failures('the run', {
        'counts every commit': outcomes.committed === this.#commitTimes.length,
        'times each commit from its query to its reply': [...commits].every(
          ({ sentUs, timeUs }, k) =>
            timeUs === this.#commitTimes[k] && sentUs === (this.#sendTimes[k] ?? sentUs),
        ),
        'has each commit in one stretch':
          lane.reduce((sum, each) => sum + each.count, 0) === outcomes.committed,
        'is covered': lane[0]?.fromUs === 0 && lane.at(-1)?.toUs === untilUs,
        'has no answer to an unknown write':
          this.#sendsRawWrites || outcomes.unknown <= unanswered.length,
        'counts unanswered writes': outcomes.unknown + outcomes.failed >= unanswered.length,
        'calls an unanswered COMMIT unknown':
          outcomes.unknown >= unanswered.filter(({ kind }) => kind === 'commit').length,
        'has an error for a failed write': hasOtherClients || outcomes.failed <= errors.length,
        'has bad reads if they stopped':
          hasOtherClients || reads.every(({ kind }) => kind !== 'stopped') || selects.some(isBad),
      }),
      ...this.#checkRoutes(experience, limitUs, untilUs),
      ...lane.flatMap((stretch) => this.#checkStretch(stretch)),
      ...this.#exchanges.flatMap((each) => this.#checkWait(each, outages, untilUs, limitUs)),
    ];
  }

  /** The workload's SELECTs that an instance answered without an error. */
  get answeredReads(): readonly Pick<Exchange, 'server' | 'sentUs' | 'endUs'>[] {
    return this.#workloadReads
      .filter(({ reply }) => reply?.problem === null)
      .sort((a, b) => a.endUs - b.endUs);
  }

  /** The workload's SELECTs that were refused, lost their connection, or timed out. */
  get failedReads(): readonly Pick<Exchange, 'server' | 'endUs' | 'needsWriter'>[] {
    return this.#workloadReads.filter(({ reply }) => reply?.lost);
  }

  get #workloadReads(): readonly Exchange[] {
    return this.#exchanges.filter(({ kind, isWorkload }) => kind === 'select' && isWorkload);
  }

  #checkRoutes(
    { readRoutes, reads }: ClientExperience,
    limitUs: number,
    untilUs: number,
  ): string[] {
    if (!readRoutes) return [];
    const answered = this.answeredReads;
    const stops = reads.filter(
      ({ kind, endpoints }) => kind === 'stopped' && endpoints?.join() === 'load',
    );
    // A read's limit is at most five times a write's.
    const longWaits = this.#workloadReads.flatMap(({ sentUs, endUs }) => {
      if (Math.min(endUs, untilUs) - sentUs <= 5 * limitUs) return [];
      const toUs = Math.min(endUs, untilUs, this.#nextAnswerUs(sentUs));
      return toUs - sentUs > 5 * limitUs ? { sentUs, toUs } : [];
    });
    return failures('the driver', {
      'has each answer, from its instance':
        [...readRoutes.answered]
          .map(({ instance, timeUs }) => [instance, timeUs])
          .sort()
          .join() ===
        answered
          .map(({ server, endUs }) => [server, endUs])
          .sort()
          .join(),
      'has no answer within a stop': stops.every(({ fromUs, toUs }) =>
        answered.every(({ endUs }) => endUs <= fromUs || endUs >= toUs),
      ),
      'has a stop for each long silence': longWaits.every(({ sentUs, toUs }) =>
        reads.some((each) => each.kind === 'stopped' && each.fromUs < toUs && each.toUs > sentUs),
      ),
    });
  }

  #nextAnswerUs(afterUs: number): number {
    const ends = this.#exchanges.flatMap(({ kind, reply, endUs }) =>
      kind === 'select' && reply?.problem === null && endUs > afterUs ? endUs : [],
    );
    return Math.min(...ends);
  }

  #checkStretch({
    fromUs,
    toUs,
    kind,
    count,
    isOpen,
    isAbandoned,
    medianWaitUs,
  }: Stretch): string[] {
    const within = this.#commitTimes.filter((timeUs) => fromUs <= timeUs && timeUs <= toUs);
    const inside = within.filter((timeUs) => fromUs < timeUs && timeUs < toUs);
    return failures(`${kind} from ${fromUs} to ${toUs}`, {
      'runs forward': fromUs <= toUs,
      'counts its commits': inside.length <= count && count <= within.length,
      'shows a round trip of its own':
        medianWaitUs === null ||
        this.#sendsRawWrites ||
        this.#commitTimes.some(
          (us, k) => fromUs <= us && us <= toUs && us - medianWaitUs === this.#sendTimes[k],
        ),
      'fits its count': (count === 0) === (kind === 'none' || kind === 'stopped'),
      ...(kind === 'stopped' && {
        'begins with a wait': this.#startTimes.has(fromUs) || within[0] === fromUs,
        'ends with a commit': isOpen || isAbandoned || within.at(-1) === toUs,
      }),
    });
  }

  #checkWait(
    exchange: Exchange,
    outages: readonly Stretch[],
    untilUs: number,
    limitUs: number,
  ): string[] {
    const { sentUs, ranUntilUs = sentUs, endUs, metLock } = exchange;
    if (!writes(exchange) || metLock || endUs - sentUs <= limitUs) return [];
    const nextCommitUs = this.#commitTimes.find((timeUs) => timeUs > sentUs) ?? untilUs;
    const silentUntilUs = Math.min(endUs, nextCommitUs);
    return failures(`the write at ${sentUs}`, {
      'waits within an outage':
        silentUntilUs - ranUntilUs <= limitUs ||
        outages.some(({ fromUs, toUs }) => fromUs <= ranUntilUs && silentUntilUs <= toUs),
    });
  }

  #timeWrite({ session, statement }: QueryMessage, client: string, timeUs: number): void {
    if (client.startsWith('you') || (writes(statement) && statement.kind !== 'commit'))
      this.#lastWriteUs.set(session, timeUs);
  }

  #receive(reply: QueryReply, { envelope: { from, to }, timeUs }: AuroraEvent): void {
    const exchange = this.#open.get(reply.session);
    if (reply.session !== null && from !== exchange?.server && from !== to) return;
    if (reply.commit) {
      this.#commitTimes.push(timeUs);
      this.#sendTimes.push(this.#lastWriteUs.get(reply.session));
    }
    if (exchange) exchange.reply = reply;
    // The client has rejected a statement without sending it, which may have been a write.
    else if (reply.problem)
      this.#exchanges.push({
        kind: 'update',
        server: to,
        isPooled: false,
        sentUs: timeUs,
        endUs: timeUs,
        reply: { ...reply, lost: false },
      });
    this.#close(reply.session, timeUs);
  }

  #readNotes({ notes, timeUs }: AuroraEvent): void {
    for (const note of notes) {
      if (note.type !== 'lock-wait' && note.type !== 'mtr-closed') continue;
      const exchange = this.#open.get(note.session);
      if (!exchange) continue;
      this.#startTimes.add(timeUs);
      if (note.type === 'lock-wait') exchange.metLock = true;
      else exchange.ranUntilUs = timeUs;
    }
  }

  #close(session: number | null, timeUs: number): void {
    const exchange = this.#open.get(session);
    if (exchange) exchange.endUs = timeUs;
    this.#open.delete(session);
  }
}

const failures = (subject: string, claims: Readonly<Record<string, boolean>>): string[] =>
  Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : `Untrue: ${subject} ${claim}.`));
