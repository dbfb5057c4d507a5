import { describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../../app/app.testkit.ts';
import { performActWithToast } from '../../app/commands/acts.ts';
import { open } from '../../node/package/redoscope.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createEmbedCommands, handleEmbedRequest } from '../../web/embed/commands.ts';
import { EMBED_PROTOCOL_VERSION } from '../../web/embed/messages.ts';

/** One interface through which acts can be applied to a run. */
interface ActInterface {
  perform(act: Act): Promise<string | undefined>;
  run(): Run;
}

const INTERFACES: Readonly<Record<string, () => Promise<ActInterface>>> = {
  'the console API': async () => {
    const { api } = await createPausedTestApp();
    return { perform: (act) => api.intervene(act), run: api.run };
  },
  'a message to an embedded run': async () => {
    const { app } = await createPausedTestApp();
    const stubNotifier = {
      ready: Promise.resolve(),
      announceReady() {},
      flush() {},
      caption: () => '',
    };
    const commands = createEmbedCommands(app, stubNotifier);
    const request = { redoscope: EMBED_PROTOCOL_VERSION, type: 'intervene' };
    const perform = (act: Act) => handleEmbedRequest({ ...request, act }, commands);
    return { perform, run: () => app.player.run() };
  },
  'menus, keys and the palette': async () => {
    const { app } = await createPausedTestApp();
    const perform = async (act: Act) => {
      performActWithToast(app.player, app.store, act);
      return app.store.getState().toasts.at(-1)?.text;
    };
    return { perform, run: () => app.player.run() };
  },
  'the package API': async () => {
    const run = open('first-write');
    return { perform: async (act) => run.intervene(act), run: () => run.run() };
  },
};

const REPEATED_ACTS: readonly (readonly [Act, string])[] = [
  [{ op: 'crash', target: 'A1' }, 'A1 is already down.'],
  [{ op: 'crash', target: 'W' }, 'Writer is already down.'],
  [{ op: 'crash-zone', az: 'B' }, 'Availability Zone B is already down.'],
  [{ op: 'lose', target: 'C1' }, 'C1 is already destroyed.'],
  [{ op: 'isolate', target: 'A1', on: true }, 'A1 is already partitioned.'],
  [{ op: 'grow' }, 'A protection group is already being added.'],
];

describe.each(Object.entries(INTERFACES))('through %s', (_, setUp) => {
  it.each(REPEATED_ACTS)(
    'repeating %j explains why it has no effect and adds no intervention',
    async (act, message) => {
      const { perform, run } = await setUp();
      await perform(act);
      const { interventions } = run();
      expect(interventions).toHaveLength(1);
      expect(await perform(act)).toBe(message);
      expect(run().interventions).toEqual(interventions);
    },
  );
});
