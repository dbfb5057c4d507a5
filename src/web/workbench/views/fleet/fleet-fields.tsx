import { Search } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { extrapolationProblem } from '../../../../analysis/history/fleet/fleet-at-scale.ts';
import { VOLUME_SIZE_PRESETS } from '../../../../analysis/history/fleet/fleet-scales.ts';
import type { FleetScale } from '../../../../app/store/app-store.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { useApp, useView } from '../../hooks/page.ts';
import styles from './fleet.module.css';

export interface FleetFields {
  readonly scale: FleetScale;
  onScale(scale: FleetScale): void;
  /** Goes to a group or a node; false when there is no such thing. */
  onSeek(text: string): boolean;
}

export function ScaleSelect({ scale, onScale }: Pick<FleetFields, 'scale' | 'onScale'>) {
  const view = useView();
  const blocked = view && extrapolationProblem(view);
  return (
    <select
      aria-label="Volume size"
      title={blocked ?? undefined}
      value={scale}
      onChange={({ target: { value } }) => onScale(value === 'live' ? 'live' : Number(value))}
    >
      <optgroup label="This run">
        <option value="live">{formatCount(view?.groups.length ?? 0, 'PG')}</option>
      </optgroup>
      <optgroup label="Extrapolated from this run">
        {VOLUME_SIZE_PRESETS.map(({ groups }) => (
          <option key={groups} value={groups} disabled={blocked !== null}>
            {`${formatNumber(groups)} PGs`}
          </option>
        ))}
      </optgroup>
    </select>
  );
}

export function SeekBox({ onSeek }: Pick<FleetFields, 'onSeek'>) {
  const toast = useApp((state) => state.toast);
  const [text, setText] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (!text.trim() || onSeek(text)) return;
    toast(`No protection group or storage node is named “${text.trim()}”. Try PG 0 or A1.`, {
      tone: 'problem',
    });
  };
  return (
    <form
      className={styles['seek']}
      role="search"
      aria-label="Find a protection group or storage node"
      onSubmit={submit}
    >
      <Search aria-hidden="true" />
      <input
        type="search"
        aria-label="PG or storage node"
        placeholder="PG or storage node"
        value={text}
        onChange={({ target: { value } }) => setText(value)}
      />
    </form>
  );
}
