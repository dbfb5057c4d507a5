import { X } from 'lucide-react';
import { useMemo } from 'react';
import { renderSceneSvg } from '../../../graphics/render/svg-painter.ts';
import {
  buildLegendSymbolScene,
  LEGEND_SYMBOL_SIZE,
  type LegendEntry,
} from '../../../graphics/scene/drawing/legend.ts';
import { IconButton } from '../../kit/button.tsx';
import { LEGEND_ENTRIES_BY_VIEW, LEGEND_NOTES_BY_VIEW } from '../../kit/glyphs/legend-rows.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { useTheme } from '../../kit/hooks/use-theme.ts';
import styles from './legend.module.css';

export function Legend() {
  const { store } = usePage();
  const view = useAppState((state) => state.tab);
  const entries = LEGEND_ENTRIES_BY_VIEW[view];
  const note = LEGEND_NOTES_BY_VIEW[view];
  return (
    <section className={styles['legend']} aria-label="Legend">
      <span className={styles['close']}>
        <IconButton
          label="Close the legend"
          icon={X}
          onClick={() => store.getState().setLegend(false)}
        />
      </span>
      {entries ? <ViewLegendList entries={entries} /> : null}
      {note ? <p>{note}</p> : null}
    </section>
  );
}

function ViewLegendList({ entries }: { readonly entries: readonly LegendEntry[] }) {
  const theme = useTheme();
  const imageUrls = useMemo(() => {
    // Legend symbols contain only single letters, so the text width does not matter.
    const measure = () => 0;
    return entries.map(
      (entry) =>
        `data:image/svg+xml,${encodeURIComponent(renderSceneSvg(buildLegendSymbolScene(entry, theme, measure)))}`,
    );
  }, [entries, theme]);
  return (
    <dl>
      {entries.map(({ name, description }, i) => (
        <div key={name}>
          <dt>
            <img src={imageUrls[i]} alt="" {...LEGEND_SYMBOL_SIZE} />
            {name}
          </dt>
          <dd>{description}</dd>
        </div>
      ))}
    </dl>
  );
}
