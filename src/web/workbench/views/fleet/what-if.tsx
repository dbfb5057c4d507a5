import type { StorageFleet } from '../../../../analysis/history/fleet/fleet.ts';
import { hostsInZone } from '../../../../analysis/history/fleet/fleet.ts';
import { AZS, type Az } from '../../../../sim/aurora/volume/topology.ts';
import styles from './fleet.module.css';
import {
  describeLossTarget,
  hostTarget,
  type LossTarget,
  zoneAndNode,
  zoneTarget,
} from './targets.ts';

interface WhatIfProps {
  readonly fleet: StorageFleet;
  /** How many nodes of each zone are listed: those that the run has. */
  readonly listed: number;
  readonly shown: LossTarget | null;
  /** Something is pointed at, or nothing any more. */
  onPoint(target: LossTarget | null): void;
  onChoose(target: LossTarget): void;
}

/** What the loss of each node or zone would leave. */
export function WhatIf(props: WhatIfProps) {
  const { fleet, listed } = props;
  const worst = zoneAndNode(fleet);
  return (
    <div>
      <div
        className={styles['nodes']}
        role="group"
        aria-label="Availability Zones and storage nodes"
      >
        {AZS.map((az) => (
          <div key={az} className={styles['zone']}>
            <TargetButton {...props} target={zoneTarget(fleet, az)} down={isDown(fleet, az)}>
              {`AZ ${az}`}
            </TargetButton>
            {hostsInZone(fleet, az)
              .slice(0, listed)
              .map((host) => (
                <TargetButton
                  key={host.id}
                  {...props}
                  target={hostTarget(host)}
                  down={host.downReason !== null}
                >
                  <span>{host.id}</span>
                  <small>{host.segments}</small>
                </TargetButton>
              ))}
          </div>
        ))}
      </div>
      <div className={styles['worst']}>
        <TargetButton {...props} target={worst} down={false}>
          {worst.name}
        </TargetButton>
      </div>
    </div>
  );
}

const isDown = (fleet: StorageFleet, az: Az): boolean =>
  hostsInZone(fleet, az).every(({ downReason }) => downReason !== null);

interface TargetButtonProps extends WhatIfProps {
  readonly target: LossTarget;
  readonly down: boolean;
  readonly children: React.ReactNode;
}

function TargetButton({
  fleet,
  target,
  shown,
  down,
  onPoint,
  onChoose,
  children,
}: TargetButtonProps) {
  return (
    <button
      type="button"
      className={styles['target']}
      aria-label={describeLossTarget(fleet, target)}
      aria-pressed={shown?.name === target.name}
      data-down={down || undefined}
      data-group={target.hosts.size > 1 || undefined}
      onPointerEnter={() => onPoint(target)}
      onPointerLeave={() => onPoint(null)}
      onFocus={() => onPoint(target)}
      onBlur={() => onPoint(null)}
      onClick={() => onChoose(target)}
    >
      {children}
    </button>
  );
}
