import { describe, expect, it } from 'vitest';
import { copiesOf } from '../../analysis/log/source.testkit.ts';
import { MessageHistory } from '../../analysis/spacetime/messages/message-history.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis } from '../../sim/engine/time.ts';
import type { Scene } from './drawing/display-list.ts';
import { renderLogPicture } from './log/log-picture.ts';
import { serializeScene } from './scene-snapshot.testkit.ts';
import { renderSpacetimeDiagram } from './spacetime/diagram.ts';
import { spacetimeOptions } from './spacetime/options.testkit.ts';
import { testViewport, VIEWPORT_SIZES } from './texts.testkit.ts';

const SIZES = [VIEWPORT_SIZES[0], VIEWPORT_SIZES[2]] as const;

/** Crashes a storage node and drops a redo message during a write. */
const FAULTS: readonly Intervention[] = [
  { at: { timeUs: millis(6), n: 0 }, act: { op: 'crash', target: 'C1' } },
  { at: { timeUs: millis(8), n: 0 }, act: { op: 'drop-next', target: '1/d' } },
];

const events: AuroraEvent[] = [];
const messages = new MessageHistory();
const world = new Kernel(createAuroraModel(DEFAULT_RUN.scenario.config), 1, FAULTS);
while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(14)) {
  const event = world.step();
  if (event === null) break;
  events.push(event);
  messages.read(event);
}
const view = buildClusterView(world);
const baseOptions = {
  labels: 'usual',
  group: 1,
  selected: null,
  hovered: null,
  cursor: null,
} as const;

type Size = (typeof SIZES)[number];
const SCENES: Readonly<Record<string, (size: Size) => Scene>> = {
  log: (size) =>
    renderLogPicture(
      copiesOf(view, events, baseOptions.group),
      { ...baseOptions, columnPx: null, scrollColumns: 0 },
      testViewport(size),
    ).scene,
  'space-time': (size) => {
    const options = spacetimeOptions({ group: baseOptions.group, nowUs: millis(14) });
    return renderSpacetimeDiagram(view, messages, options, testViewport(size)).scene;
  },
};

describe.each(Object.entries(SCENES))('the display list of the %s view', (_, sceneIn) => {
  it.each(SIZES)('at $widthPx × $heightPx matches the snapshot', (size) => {
    expect(serializeScene(sceneIn(size))).toMatchSnapshot();
  });

  it('is deterministic', () => {
    for (const size of SIZES) expect(sceneIn(size)).toEqual(sceneIn(size));
  });
});
