import type { StorageFleet } from '../../../../analysis/history/fleet/fleet.ts';
import { SEGMENTS_PER_HOST } from '../../../../analysis/history/fleet/fleet-at-scale.ts';
import { VOLUME_SIZE_PRESETS } from '../../../../analysis/history/fleet/fleet-scales.ts';
import type { FleetPicture } from '../../../../graphics/scene/fleet/fleet-sketch.ts';
import { MAX_MATRIX_GROUPS } from '../../../../graphics/scene/fleet/matrix.ts';
import { killOrRestartZoneAction } from '../../../../scenario/acts/power.ts';
import {
  VOLUME_SIZE_LIMITS,
  volumeLimitsText,
} from '../../../../sim/aurora/settings/volume-limits.ts';
import { AZS } from '../../../../sim/aurora/volume/topology.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { offered } from '../../actions/power-action.ts';
import { usePage } from '../../hooks/page.ts';
import { useHelp } from '../../hooks/use-help.ts';
import { useIntervene, usePerform } from '../../hooks/use-perform.ts';
import type { Fact } from '../../inspector/facts/fact.ts';
import { Figures } from '../../inspector/facts/figures.tsx';
import { Button } from '../../kit/button.tsx';
import { Closer } from '../frame/closer.tsx';
import { Buttons, Fold, Note, Title, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/says.ts';
import { type FleetFields, ScaleSelect, SeekBox } from './fleet-fields.tsx';
import { Repairs } from './repairs.tsx';
import { tallyOf } from './targets.ts';
import type { Target } from './use-target.ts';
import { WhatIf } from './what-if.tsx';

interface FleetPanelProps extends FleetFields {
  readonly sketch: FleetPicture;
  readonly target: Target;
}

/** How far harm or healing has come, how many groups have how many copies, and the tools of the fleet. */
export function FleetPanel({
  sketch: { description, layout },
  target,
  ...fields
}: FleetPanelProps) {
  const { player } = usePage();
  const help = useHelp();
  const intervene = useIntervene();
  const { fleet } = layout;
  const view = player.view();
  const { act, on } = killOrRestartZoneAction(view, 'C');
  const zone = act && {
    label: on ? 'Restart AZ C' : 'Kill AZ C',
    run: () => intervene(act),
  };
  const scale = fleet.extrapolated
    ? VOLUME_SIZE_PRESETS.find(({ groups }) => groups === fleet.groupCount)
    : undefined;
  return (
    <>
      <PublishCaption text={description} action={help ?? zone} />
      <ViewPanel>
        <Title more={scale?.size ?? `${formatNumber(fleet.groupCount * 10)} GB`}>
          <ScaleSelect {...fields} />
        </Title>
        {scale ? <Note>Extrapolated from this run, not simulated in full.</Note> : null}
        <Figures facts={tallyFacts(fleet)} />
        <SeekBox {...fields} />
        <Tools isMatrix={layout.options.form === 'matrix'} size={fleet.groupCount} />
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
              ? `${scale.size}: ${scale.source}. Segments are placed as in this run, on ${formatNumber(fleet.hosts.length)} storage nodes with at most ${SEGMENTS_PER_HOST} each (our assumption). Failures and repair progress mirror this run; a real volume this large would take longer to repair.`
              : `This run has written to ${formatCount(view.groups.filter(({ meter }) => meter !== null).length, 'protection group')}.`}{' '}
            A single blocked write holds back the VDL of the whole volume.
          </Note>
          <Note>{`The published size limit is ${VOLUME_SIZE_LIMITS.at(-1)?.size}. ${volumeLimitsText()}`}</Note>
        </Fold>
        <Repairs view={view} />
      </ViewPanel>
    </>
  );
}

/** How many groups have how many copies that answer, and how many wait. */
const tallyFacts = (fleet: StorageFleet): readonly Fact[] => [
  ...tallyOf(fleet)
    .map((groups, held) => ({
      groups,
      label: `PGs with ${formatCount(held, 'segment')} up`,
    }))
    .filter(({ groups }) => groups > 0)
    .map(({ groups, label }) => ({ label, term: 'PG' as const, value: formatNumber(groups) }))
    .reverse(),
  {
    label: 'PGs without write quorum',
    term: 'write quorum',
    value: formatNumber(fleet.writesOk.filter((ok) => ok === 0).length),
  },
];

function Tools({ isMatrix, size }: { readonly isMatrix: boolean; readonly size: number }) {
  const { player, store } = usePage();
  const perform = usePerform();
  const { setFleet, toast } = store.getState();
  const grow = offered(player.view(), 'grow', 'control');
  const tooMany = size > MAX_MATRIX_GROUPS;
  const turn = (): void => {
    const why = `The placement matrix shows at most ${MAX_MATRIX_GROUPS} protection groups; this volume has ${formatNumber(size)}.`;
    if (tooMany) toast(why, { tone: 'problem' });
    else setFleet({ form: isMatrix ? 'comb' : 'matrix' });
  };
  return (
    <Buttons name="Volume">
      <Button aria-pressed={isMatrix} aria-disabled={tooMany} onClick={turn}>
        Placement matrix
      </Button>
      {grow ? (
        <Button aria-disabled={grow.blocked !== undefined} onClick={() => perform(grow)}>
          Grow by 10 GB
        </Button>
      ) : null}
    </Buttons>
  );
}
