import { sort, union } from 'd3-array';
import { Search } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { extrapolationProblem } from '../../../../analysis/fleet/extrapolate-fleet.ts';
import { findVolumeSize, VOLUME_SIZE_PRESETS } from '../../../../analysis/fleet/fleet-scales.ts';
import type { FleetScale } from '../../../../app/store/app-store.ts';
import { formatNumber } from '../../../../text/format.ts';
import { useAppState, useClusterView } from '../../../kit/hooks/page.ts';
import styles from './fleet.module.css';

export interface FleetControlProps {
  readonly scale: FleetScale;
  onScaleChange(scale: FleetScale): void;
  /**
   * Navigates to the protection group or storage node with this name. Returns false if there is
   * none.
   */
  onSearch(text: string): boolean;
}

const formatVolumeSize = (groups: number): string =>
  groups % 100 === 0 ? `${groups / 100} TB` : `${formatNumber(groups * 10)} GB`;

export function VolumeSizeSelect({
  scale,
  onScaleChange,
}: Pick<FleetControlProps, 'scale' | 'onScaleChange'>) {
  const view = useClusterView();
  const disabledReason = view && extrapolationProblem(view);
  // A link can name a size that is no longer offered.
  const sizes = sort(
    union(VOLUME_SIZE_PRESETS, [findVolumeSize(scale) ?? []].flat()),
    ({ groups }) => groups,
  );
  return (
    <select
      aria-label="Volume size"
      title={disabledReason ?? undefined}
      value={scale}
      onChange={({ target: { value } }) => onScaleChange(value === 'live' ? 'live' : Number(value))}
    >
      <optgroup label="This run">
        <option value="live">{formatVolumeSize(view?.groups.length ?? 0)}</option>
      </optgroup>
      <optgroup label="Extrapolated from this run">
        {sizes.map(({ groups, size }) => (
          <option key={groups} value={groups} disabled={disabledReason !== null}>
            {size}
          </option>
        ))}
      </optgroup>
    </select>
  );
}

export function FleetSearchBox({ onSearch }: Pick<FleetControlProps, 'onSearch'>) {
  const toast = useAppState((state) => state.toast);
  const [text, setText] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!text.trim() || onSearch(text)) return;
    toast(`No protection group or storage node is named “${text.trim()}”. Try group 0 or A1.`, {
      tone: 'problem',
    });
  };
  return (
    <form
      className={styles['search']}
      role="search"
      aria-label="Find a protection group or storage node"
      onSubmit={submit}
    >
      <Search aria-hidden="true" />
      <input
        type="search"
        aria-label="Group or storage node"
        placeholder="Group or storage node"
        value={text}
        onChange={({ target: { value } }) => setText(value)}
      />
    </form>
  );
}
