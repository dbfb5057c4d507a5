import { isAbout } from '../../text/subject.ts';
import type { ClusterModel, MachineModel } from './model.ts';
import type { ClusterOptions } from './options.ts';

/** Adds the subject to a model. At a stop, other machines keep only a problem's note, or a lesson's own. */
export function withSubject(
  model: ClusterModel,
  { subject, notes, show }: ClusterOptions,
): ClusterModel {
  if (!subject) return model;
  const trim = <M extends MachineModel>(machine: M, isSubject: boolean): M => {
    const { id, note, health } = machine;
    const isProblem = health !== 'up' || note?.tone === 'fail' || note?.tone === 'warn';
    const isKept = isSubject || isAbout(subject, id) || isProblem || note === notes?.[id];
    return { ...machine, note: isKept || subject.label === '' ? note : null, isDim: false };
  };
  const zones = model.zones.map((zone) => ({
    ...zone,
    nodes: zone.nodes.map((node) => trim(node, subject.parts.includes('nodes'))),
    instances: zone.instances.map((instance) => {
      const { id, memory } = instance;
      const isKept = instance.role === 'Read replica' && show?.includes('replica activity');
      const isQuiet = memory && !isKept && instance.health !== 'down' && !isAbout(subject, id);
      return trim(
        isQuiet
          ? { ...instance, memory: { ...memory, activity: null, isEvicted: false } }
          : instance,
        false,
      );
    }),
  }));
  return { ...model, zones, subject };
}
