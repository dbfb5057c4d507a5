import { useEffectEvent, useLayoutEffect, useMemo, useRef } from 'react';
import { createProblemRenderer } from '../../graphics/scene/log/problem-renderer.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { editedLogModel } from '../../lessons/edited-log/log-picture.ts';
import { Picture } from '../frame/screen.tsx';
import { classNames } from '../kit/class-names.ts';
import problemStyles from '../practice/practice.module.css';
import { usePictureHost } from '../screen/use-picture-host.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import type { EditorProps } from './editor-props.ts';
import styles from './log.module.css';
import { LogGrid } from './log-grid.tsx';

const DESCRIPTION = 'The six storage nodes’ logs. The grid that follows has the same data.';
const STILL = { shownUs: 0, rateUs: 1, reducedMotion: true };
/** A column is at least as wide as a touch target. A longer log scrolls sideways. */
const MIN_COLUMN_PX = 24;
/** The width that the picture needs besides its columns, on a phone and with the writer. */
const MARGINS_PX = { narrow: 172, wide: 270, writer: 860 };
const WRITER_COLUMN_PX = 34;

function minWidthPx(columnCount: number): number {
  const narrow = MARGINS_PX.narrow + columnCount * MIN_COLUMN_PX;
  return narrow < 700 ? narrow : MARGINS_PX.wide + columnCount * MIN_COLUMN_PX;
}

export function LogPicture({ content, editor }: EditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const picture = usePictureHost(container);
  const columnCount = content.log.records.length;
  const render = useMemo(() => picture && createProblemRenderer(picture.viewport), [picture]);
  const drawn = useMemo(() => {
    if (!picture?.viewport.widthPx || !render) return null;
    const { widthPx, theme } = picture.viewport;
    const hasWriter = widthPx >= MARGINS_PX.writer + columnCount * WRITER_COLUMN_PX;
    const model = editedLogModel(content, hasWriter);
    const draw = (inTheme: Theme) => render(model, { ...STILL, theme: inTheme });
    return { ...draw(theme), draw };
  }, [picture, render, content, columnCount]);
  useLayoutEffect(() => {
    if (!drawn) return;
    picture?.host.show(({ theme }) => ({
      scene: drawn.draw(theme).scene,
      hitTargets: [],
      description: DESCRIPTION,
    }));
  }, [picture, drawn]);
  const scroller = useRef<HTMLDivElement>(null);
  // A log that is too long for the window opens at its VDL. Changing a cell does not scroll it.
  const showVdl = useEffectEvent(() => {
    const { log, answers, shows } = content;
    const share = log.records.findIndex(({ lsn }) => lsn === answers.byScls.vdl) / columnCount;
    const { scrollWidth = 0, clientWidth = 0 } = scroller.current ?? {};
    if (shows) scroller.current?.scrollTo({ left: share * scrollWidth - clientWidth / 2 });
  });
  useLayoutEffect(() => {
    if (columnCount > 0) showVdl();
  }, [columnCount]);
  useScreenExport(() => ({ says: content.caption.headline, picture: picture?.host }));
  return (
    <Picture
      ref={scroller}
      className={classNames(problemStyles['picture'], styles['scroller'])}
      data-groups={content.log.groupNumbers.length}
    >
      <div className={styles['sheet']} style={{ minInlineSize: minWidthPx(columnCount) }}>
        <div ref={container} className={styles['canvas']} />
        {drawn ? (
          <LogGrid {...{ content, editor }} layout={drawn.layout} scale={drawn.scale} />
        ) : null}
      </div>
    </Picture>
  );
}
