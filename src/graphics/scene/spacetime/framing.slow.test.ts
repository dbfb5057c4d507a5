import { expect, it } from 'vitest';
import { MessageHistory } from '../../../analysis/spacetime/messages/message-history.ts';
import type { Demonstration } from '../../../scenario/demonstrations/demonstration.ts';
import { DEMONSTRATIONS } from '../../../scenario/demonstrations/demonstrations.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { lastWrittenGroupId } from '../../../status/components/groups.ts';
import { testViewport, VIEWPORT_SIZES } from '../texts.testkit.ts';
import { renderSpacetimeDiagram } from './diagram.ts';
import { spacetimeOptions } from './options.testkit.ts';

/** Yields a scenario's diagrams, paused and playing, at its opening and in the 20 ms after it. */
function* diagramsOf({ scenario, seed, interventions, at }: Demonstration) {
  const world = new Kernel(createAuroraModel(scenario.config), seed, interventions);
  const history = new MessageHistory(scenario.config);
  for (let nowUs = at.timeUs; nowUs < at.timeUs + 20_000; nowUs += 1_700) {
    while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= nowUs) history.read(world.step()!);
    const view = buildClusterView(world);
    for (const isPlaying of [false, true])
      for (const size of VIEWPORT_SIZES) {
        const options = spacetimeOptions({
          nowUs,
          isPlaying,
          group: lastWrittenGroupId(view) ?? 0,
        });
        yield renderSpacetimeDiagram(view, history, options, testViewport(size));
      }
  }
}

it('opens the failover scenario on a whole write', () => {
  const [opening] = diagramsOf(DEMONSTRATIONS.find(({ scenario }) => scenario.id === 'failover')!);
  const { write, xOf, leftPx } = opening!.layout;
  expect(opening!.description).toMatch(/^The fourth ack completed the write quorum/);
  expect(xOf(write!.commit.closedUs)).toBeGreaterThan(leftPx);
});

it('skips the gossip of a large volume’s other groups, which would leave the diagram empty', () => {
  const { scenario, seed } = createTerabyteRun();
  const world = new Kernel(createAuroraModel(scenario.config), seed, []);
  const history = new MessageHistory(scenario.config);
  for (let nowUs = 1_000_000; nowUs < 1_200_000; nowUs += 20_000) {
    while (world.nextUs()! <= nowUs) history.read(world.step()!);
    const view = buildClusterView(world);
    const options = spacetimeOptions({ nowUs, group: lastWrittenGroupId(view)! });
    const { layout } = renderSpacetimeDiagram(
      view,
      history,
      options,
      testViewport(VIEWPORT_SIZES[0]),
    );
    expect(layout.messages.length + layout.events.length).toBeGreaterThan(0);
  }
});

it('shows the start of the captioned write in every scenario, or says that a waiting write began earlier', () => {
  const cutOff = new Set<string>();
  for (const demonstration of DEMONSTRATIONS)
    for (const { layout, description } of diagramsOf(demonstration)) {
      const { write, xOf, leftPx } = layout;
      if (!write || xOf(write.commit.closedUs) >= leftPx) continue;
      if (write.commit.durableUs !== null || !description.includes('began before'))
        cutOff.add(demonstration.scenario.id);
    }
  expect([...cutOff]).toEqual([]);
});

it('keeps a write in view while a slow one of 15 replicas still answers its redo', () => {
  const { scenario, seed } = createHomeRun();
  const config = { ...scenario.config, replicas: 15 };
  const slow = { at: { timeUs: 1, n: 0 }, act: { op: 'slow', target: 'R9', on: true } } as const;
  const world = new Kernel(createAuroraModel(config), seed, [slow]);
  const history = new MessageHistory(config);
  const drawn: boolean[] = [];
  while (drawn.length < 10) {
    const event = world.step()!;
    history.read(event);
    const sinceUs = event.timeUs - (history.commits.at(-1)?.durableUs ?? Infinity);
    if (event.envelope.from !== 'R9' || sinceUs < 2_500 || sinceUs > 8_000) continue;
    const options = spacetimeOptions({ nowUs: event.timeUs, group: 0 });
    const viewport = testViewport(VIEWPORT_SIZES[0]);
    drawn.push(
      !!renderSpacetimeDiagram(buildClusterView(world), history, options, viewport).layout.write,
    );
  }
  expect(drawn).not.toContain(false);
});
