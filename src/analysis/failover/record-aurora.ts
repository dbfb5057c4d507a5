import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import { initialSegmentsOnHost } from '../../sim/aurora/cluster/cluster.ts';
import { bufferCacheOf } from '../../sim/aurora/instance/surviving-cache.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { getInstance } from '../../sim/aurora/view/view-actors.ts';
import { instanceHealthView } from '../../sim/aurora/view/view-instances.ts';
import { hostOfSegment, INITIAL_WRITER_ID, replicaId } from '../../sim/aurora/volume/topology.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import { isRoutineEvent } from '../events/routine-event.ts';
import { readAuroraPhases, startAuroraPhases } from './aurora-phases.ts';
import type { AuroraRecording, InstanceState, Recorder, ServedPage } from './model.ts';
import { auroraPile } from './pile.ts';
import { CommitTally, failoverTimes, sampleStates } from './sampler.ts';

const TARGET_ID = replicaId(0);

/** Records a new timeline of one protection group, in which the first replica takes over. */
export function recordAurora(timeline: Timeline<AuroraSystem>): Recorder<AuroraRecording> {
  const world = timeline.kernel;
  const { cluster } = world.network;
  const { config } = cluster;
  const hosts = cluster.hosts.filter((id) => initialSegmentsOnHost(cluster, id).length > 0);
  let phases = startAuroraPhases(config);
  const commits = new CommitTally();
  const openings: NoteOf<'volume-opened'>[] = [];
  const servedPages: ServedPage[] = [];

  function onEvent(event: AuroraEvent): void {
    commits.read(event);
    phases = readAuroraPhases(phases, event);
    for (const note of event.notes) {
      if (note.type === 'volume-opened') openings.push(note);
      if (note.type !== 'page-answered' || openings.length === 0) continue;
      const { segment, page, applied: appliedRecords } = note;
      const node = hostOfSegment(config, segment);
      servedPages.push({ timeUs: event.timeUs, node, page, appliedRecords });
    }
  }

  function statusOf(id: string): InstanceState['status'] {
    const { role, state } = instanceHealthView(world, id);
    if (state === 'down' || state === 'restarting' || state === 'recovering') return state;
    return role === 'writer' ? 'open' : 'standby';
  }

  const instance = (id: string): InstanceState => ({
    id,
    status: statusOf(id),
    cachedPages: bufferCacheOf(getInstance(world, id).context).size,
  });

  const sampleUntil = sampleStates(timeline, {
    onEvent,
    isIdle: (event) =>
      isRoutineEvent(event) && !event.notes.some(({ type }) => type === 'coalesced'),
    statusOf,
    state: () => ({
      writer: instance(INITIAL_WRITER_ID),
      target: instance(TARGET_ID),
      commits: commits.sinceBurst,
      nodes: hosts.map((id) => ({ id, pile: auroraPile(world, id) })),
    }),
  });
  return function* (untilUs) {
    const samples = yield* sampleUntil(untilUs);
    const [opened] = openings;
    const times = failoverTimes(phases, timeline.position);
    const result =
      times && opened
        ? {
            ...times,
            commits: commits.sinceBurst,
            lostCommits: commits.all.filter(({ lsn }) => lsn > opened.vdl).length,
            replayedRecords: 0,
          }
        : null;
    return { samples, burstUs: commits.burstUs, result, servedPages: [...servedPages] };
  };
}
