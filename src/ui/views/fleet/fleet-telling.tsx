import type { Fleet } from '../../../history/fleet/fleet.ts';
import { SEGMENTS_A_HOST } from '../../../history/fleet/fleet-at-scale.ts';
import { SCALES } from '../../../history/fleet/fleet-scales.ts';
import { VOLUME_LIMITS, volumeLimitsText } from '../../../protocol/settings/volume-limits.ts';
import { AZS } from '../../../protocol/volume/topology.ts';
import { zonePower } from '../../../scenario/acts/power.ts';
import { numberText } from '../../../scene/drawing/amount-words.ts';
import type { FleetSketch } from '../../../scene/fleet/fleet-sketch.ts';
import { MATRIX_GROUPS } from '../../../scene/fleet/matrix.ts';
import { capital, numbered } from '../../../things/words.ts';
import { offered } from '../../actions/power-action.ts';
import { usePage } from '../../hooks/page.ts';
import { useHelp } from '../../hooks/use-help.ts';
import { useIntervene, usePerform } from '../../hooks/use-perform.ts';
import type { Fact } from '../../inspector/facts/fact.ts';
import { Figures } from '../../inspector/facts/figures.tsx';
import { Button } from '../../kit/button.tsx';
import { Closer } from '../frame/closer.tsx';
import { Buttons, Fold, Note, Title, ViewPanel } from '../frame/panel.tsx';
import { Says } from '../frame/says.ts';
import { type FleetFields, ScaleSelect, SeekBox } from './fleet-fields.tsx';
import { Repairs } from './repairs.tsx';
import { tallyOf } from './targets.ts';
import type { Target } from './use-target.ts';
import { WhatIf } from './what-if.tsx';

interface FleetTellingProps extends FleetFields {
  readonly sketch: FleetSketch;
  readonly target: Target;
}

/** How far harm or healing has come, how many groups have how many copies, and the tools of the fleet. */
export function FleetTelling({ sketch: { says, plan }, target, ...fields }: FleetTellingProps) {
  const { player } = usePage();
  const help = useHelp();
  const intervene = useIntervene();
  const { fleet } = plan;
  const view = player.view();
  const { act, on } = zonePower(view, 'C');
  const zone = act && {
    words: on ? 'Bring back zone C' : 'Kill zone C',
    run: () => intervene(act),
  };
  const scale = fleet.extrapolated ? SCALES.find(({ groups }) => groups === fleet.size) : undefined;
  return (
    <>
      <Says says={says} deed={help ?? zone} />
      <ViewPanel>
        <Title more={scale?.size ?? `${numberText(fleet.size * 10)} GB`}>
          <ScaleSelect {...fields} />
        </Title>
        {scale ? <Note>Extrapolated, not simulated group by group.</Note> : null}
        <Figures facts={tallyFacts(fleet)} />
        <SeekBox {...fields} />
        <Tools isMatrix={plan.look.form === 'matrix'} size={fleet.size} />
        <Fold name="What if">
          <WhatIf
            {...{ fleet, shown: target.shown, onPoint: target.point, onChoose: target.toggle }}
            listed={view.hosts.length / AZS.length}
          />
        </Fold>
        <Fold name="More">
          <Closer />
          <Note>
            {scale
              ? `${scale.size}: ${scale.source}. Placed by this run’s rule on ${numberText(fleet.hosts.length)} nodes, at most ${SEGMENTS_A_HOST} segments each (our choice). Nodes down in the run are down here. Of their copies as large a share is mended as in the run, from the middle outwards; a volume this large would take longer.`
              : `${view.groups.filter(({ meter }) => meter !== null).length} of its groups were written to in this run.`}{' '}
            One group that waits is enough to hold the VDL of the volume.
          </Note>
          <Note>{`Published limit ${VOLUME_LIMITS.at(-1)?.size}. ${volumeLimitsText()}`}</Note>
        </Fold>
        <Repairs view={view} />
      </ViewPanel>
    </>
  );
}

/** How many groups have how many copies that answer, and how many wait. */
const tallyFacts = (fleet: Fleet): readonly Fact[] => [
  ...tallyOf(fleet)
    .map((groups, held) => ({
      groups,
      label: `${capital(numbered(held))} ${held === 1 ? 'copy answers' : 'copies answer'}`,
    }))
    .filter(({ groups }) => groups > 0)
    .map(({ groups, label }) => ({ label, value: numberText(groups) }))
    .reverse(),
  { label: 'Cannot write', value: numberText(fleet.writesOk.filter((ok) => ok === 0).length) },
];

function Tools({ isMatrix, size }: { readonly isMatrix: boolean; readonly size: number }) {
  const { player, store } = usePage();
  const perform = usePerform();
  const { setFleet, toast } = store.getState();
  const grow = offered(player.view(), 'grow', 'control');
  const tooMany = size > MATRIX_GROUPS;
  const turn = (): void => {
    const why = `The matrix has room for ${MATRIX_GROUPS} groups; this volume has ${numberText(size)}.`;
    if (tooMany) toast(why, { tone: 'problem' });
    else setFleet({ form: isMatrix ? 'comb' : 'matrix' });
  };
  return (
    <Buttons name="The volume">
      <Button aria-pressed={isMatrix} aria-disabled={tooMany} onClick={turn}>
        Nodes × groups
      </Button>
      {grow ? (
        <Button aria-disabled={grow.blocked !== undefined} onClick={() => perform(grow)}>
          Grow by 10 GB
        </Button>
      ) : null}
    </Buttons>
  );
}
