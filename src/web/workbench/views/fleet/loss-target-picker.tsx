import type { StorageFleet } from '../../../../analysis/fleet/fleet.ts';
import { fleetHostsInZone } from '../../../../analysis/fleet/fleet.ts';
import { AZS, type Az } from '../../../../sim/aurora/volume/topology.ts';
import styles from './fleet.module.css';
import {
  azPlusOneLossTarget,
  describeLossTarget,
  hostLossTarget,
  type LossTarget,
  zoneLossTarget,
} from './loss-targets.ts';

interface LossTargetPickerProps {
  readonly fleet: StorageFleet;
  /**
   * The number of nodes to list per zone. Only the run's own nodes are listed, not extrapolated
   * ones.
   */
  readonly nodesPerZone: number;
  readonly active: LossTarget | null;
  /** Called when a target is hovered or focused, and with null when that ends. */
  onHover(target: LossTarget | null): void;
  onSelect(target: LossTarget): void;
}

/** A button for each zone and storage node that previews the effect of losing it. */
export function LossTargetPicker(props: LossTargetPickerProps) {
  const { fleet, nodesPerZone } = props;
  const azPlusOne = azPlusOneLossTarget(fleet);
  return (
    <div>
      <div
        className={styles['nodes']}
        role="group"
        aria-label="Availability Zones and storage nodes"
      >
        {AZS.map((az) => (
          <div key={az} className={styles['zone']}>
            <TargetButton
              {...props}
              target={zoneLossTarget(fleet, az)}
              down={isZoneDown(fleet, az)}
            >
              {`AZ ${az}`}
            </TargetButton>
            {fleetHostsInZone(fleet, az)
              .slice(0, nodesPerZone)
              .map((host) => (
                <TargetButton
                  key={host.id}
                  {...props}
                  target={hostLossTarget(host)}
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
        <TargetButton {...props} target={azPlusOne} down={false}>
          {azPlusOne.name}
        </TargetButton>
      </div>
    </div>
  );
}

const isZoneDown = (fleet: StorageFleet, az: Az): boolean =>
  fleetHostsInZone(fleet, az).every(({ downReason }) => downReason !== null);

interface TargetButtonProps extends LossTargetPickerProps {
  readonly target: LossTarget;
  readonly down: boolean;
  readonly children: React.ReactNode;
}

function TargetButton({
  fleet,
  target,
  active,
  down,
  onHover,
  onSelect,
  children,
}: TargetButtonProps) {
  return (
    <button
      type="button"
      className={styles['target']}
      aria-label={describeLossTarget(fleet, target)}
      aria-pressed={active?.name === target.name}
      data-down={down || undefined}
      data-group={target.hosts.size > 1 || undefined}
      onPointerEnter={() => onHover(target)}
      onPointerLeave={() => onHover(null)}
      onFocus={() => onHover(target)}
      onBlur={() => onHover(null)}
      onClick={() => onSelect(target)}
    >
      {children}
    </button>
  );
}
