import { X } from 'lucide-react';
import { useMemo } from 'react';
import { renderSceneSvg } from '../../../graphics/render/svg-painter.ts';
import {
  buildLegendSymbolScene,
  LEGEND_SYMBOL_SIZE,
  type LegendEntry,
} from '../../../graphics/scene/drawing/legend.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { useTheme } from '../hooks/use-theme.ts';
import { IconButton } from '../kit/button.tsx';
import { StageGlyph } from '../kit/glyphs/glyph.tsx';
import styles from './legend.module.css';
import { DRAWN, MARKS, NOTES } from './legend-rows.ts';

/** What the marks of the view in sight mean: the same shapes, named. */
export function Legend() {
  const { store } = usePage();
  const view = useApp((state) => state.tab);
  const theme = useTheme();
  const drawn = DRAWN[view];
  const note = NOTES[view];
  return (
    <section className={styles['legend']} aria-label="Legend">
      <span className={styles['close']}>
        <IconButton
          label="Close the legend"
          icon={X}
          onClick={() => store.getState().setLegend(false)}
        />
      </span>
      {view === 'cluster' ? <Glyphs /> : null}
      {drawn ? <Drawn entries={drawn} theme={theme} /> : null}
      {note ? <p>{note}</p> : null}
    </section>
  );
}

function Glyphs() {
  return (
    <dl>
      {MARKS.map(([glyph, name, description]) => (
        <div key={glyph}>
          <dt>
            <StageGlyph name={glyph} />
            {name}
          </dt>
          <dd>{description}</dd>
        </div>
      ))}
    </dl>
  );
}

interface DrawnProps {
  readonly entries: readonly LegendEntry[];
  readonly theme: Theme;
}

function Drawn({ entries, theme }: DrawnProps) {
  const pictures = useMemo(() => {
    // Letters in these pictures are single: any width will do.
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
            <img src={pictures[i]} alt="" {...LEGEND_SYMBOL_SIZE} />
            {name}
          </dt>
          <dd>{description}</dd>
        </div>
      ))}
    </dl>
  );
}
