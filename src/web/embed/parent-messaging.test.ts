import { afterEach, describe, expect, it, vi } from 'vitest';
import { nextTask } from '../../app/clock/next-task.ts';
import { createPlayer } from '../../app/player/create-player.ts';
import { FakeFrames } from '../../app/player/player.testkit.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { createEmbedCommands } from './commands.ts';
import { EmbedNotifier } from './embed-notifier.ts';
import { listenForEmbedRequests } from './parent-messaging.ts';

type Message = { readonly [field: string]: unknown };

const CRASH = { type: 'intervene', act: { op: 'crash', target: 'B1' } };

/**
 * Sets up an embedded run with a fake parent page. The wall clock is frozen, so the throttle on
 * position events never expires.
 */
async function setUpEmbed() {
  const received: Message[] = [];
  const parent = { postMessage: (message: Message) => received.push(message) };
  let onMessage = (_: object): unknown => null;
  vi.stubGlobal('parent', parent);
  vi.stubGlobal('window', {});
  vi.stubGlobal('location', {});
  vi.stubGlobal('addEventListener', (_: string, listener: typeof onMessage) => {
    onMessage = listener;
  });
  vi.spyOn(performance, 'now').mockReturnValue(1_000);
  const frames = new FakeFrames();
  const { player, director } = createPlayer(frames, createSixCopiesRun(), {
    describeAct: describeActWithTime,
  });
  player.seek(SIX_COPIES_START_POSITION);
  const caption = (): string =>
    `${player.view().hosts.filter(({ state }) => state === 'down').length} down`;
  const notifier = new EmbedNotifier(player, caption, []);
  listenForEmbedRequests(createEmbedCommands({ player, director }, notifier));
  await notifier.ready;
  const first = received.splice(0);
  const send = (...requests: readonly Message[]) =>
    Promise.all(
      requests.map((request) => onMessage({ source: parent, data: { redoscope: 1, ...request } })),
    );
  const receivedOfType = (type: string) => received.filter((message) => message['type'] === type);
  return { frames, player, first, received, send, receivedOfType };
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

describe('the parent page', () => {
  it('receives the ready, at and step events, and again on request', async () => {
    const { first, received, send } = await setUpEmbed();
    expect(first.map(({ type }) => type)).toEqual(['ready', 'at', 'step']);
    await send({ type: 'ready', id: 1 });
    expect(received).toEqual([...first, { redoscope: 1, type: 'answer', id: 1, says: '0 down' }]);
  });

  it.each([{ type: 'seek', at: 5_000 }, { type: 'play' }, { type: 'pause' }])(
    'receives the caption in response to %j',
    async (request) => {
      const { received, send } = await setUpEmbed();
      await send({ ...request, id: 7 });
      expect(received.at(-1)).toEqual({ redoscope: 1, type: 'answer', id: 7, says: '0 down' });
    },
  );

  it('has its requests executed in order', async () => {
    const { send, receivedOfType } = await setUpEmbed();
    // In a browser, each message is delivered in a separate task.
    const crash = send(CRASH);
    await Promise.resolve();
    await Promise.all([crash, send({ type: 'seek', at: 14_000 })]);
    expect(receivedOfType('act')).toMatchObject([{ says: 'B1 killed at 2.450 ms' }]);
  });

  it('receives an act, then only the resulting state, then the response', async () => {
    const { received, send } = await setUpEmbed();
    await send(CRASH);
    expect(received).toMatchObject([
      { type: 'act' },
      { type: 'at' },
      { type: 'step', says: '1 down' },
      { type: 'answer', says: 'B1 killed at 2.450 ms' },
    ]);
  });

  it('receives the start of playback immediately, then every stage of a write', async () => {
    const { frames, send, receivedOfType } = await setUpEmbed();
    await send({ type: 'play', rateUs: 1_000 });
    expect(receivedOfType('at')).toMatchObject([{ playing: true }]);
    for (let frame = 0; frame < 250; frame++) {
      frames.advance(16);
      await nextTask();
    }
    expect(receivedOfType('at')).toHaveLength(1);
    const stages = receivedOfType('step').map(({ write }) => write);
    expect(stages.join()).toContain('asked,sent,stored,durable,answered');
  });

  it('receives no step events during a long seek, and can cancel the seek', async () => {
    const { frames, player, send, receivedOfType } = await setUpEmbed();
    frames.costMs = 9;
    const longSeek = send({ type: 'seek', at: 600_000_000 });
    for (let frame = 0; frame < 20; frame++) {
      frames.advance(16);
      await nextTask();
    }
    expect([player.state(), receivedOfType('step')]).toEqual(['seeking', []]);
    await Promise.all([longSeek, send({ type: 'pause' })]);
    expect(receivedOfType('at').at(-1)).toMatchObject({ ...player.position(), playing: false });
  });
});
