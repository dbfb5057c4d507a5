import { type FocusEvent, type KeyboardEvent, useMemo, useRef, useState } from 'react';
import {
  type ChartDetail,
  layoutStatechart,
  roundedArrowPath,
  STATE_HEADER_HEIGHT_PX,
  STATE_LINE_HEIGHT_PX,
  type StateBox,
  type StatechartLayout,
  type TakenTransition,
} from '../../../../graphics/scene/statechart/layout.ts';
import type { ChartView } from '../../../../sim/aurora/view/view-chart.ts';
import { hasBrowserModifier } from '../../../kit/modifiers.ts';
import styles from './diagram.module.css';
import { describeState } from './state-text.ts';

interface ChartDiagramProps {
  readonly chart: ChartView;
  readonly detail: ChartDetail;
  readonly label: string;
  readonly minWidthPx?: number;
  readonly taken: TakenTransition | null;
}

/**
 * Draws a statechart as boxes and arrows. The states also form an ARIA tree for keyboard
 * navigation.
 */
export function ChartDiagram(props: ChartDiagramProps) {
  const { chart, label, taken } = props;
  const layout = useLayout(props);
  const [focusedPath, setFocusedPath] = useState<string | null>(null);
  const tree = useRef<HTMLDivElement>(null);
  const { boxes, widthPx, heightPx } = layout;
  const tabStop =
    boxes.find(({ path }) => path === focusedPath) ??
    boxes.find(({ isActive }) => isActive) ??
    boxes[0];
  const onKeyDown = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event)) return;
    const at = boxes.findIndex(({ path }) => path === tabStop?.path);
    const next = boxForKey(boxes, at, event.key);
    if (!next) return;
    event.preventDefault();
    event.stopPropagation();
    tree.current?.querySelector<HTMLElement>(`[data-path="${CSS.escape(next.path)}"]`)?.focus();
  };
  const onFocus = ({ target }: FocusEvent<HTMLElement>): void =>
    setFocusedPath(target.dataset['path'] ?? null);
  return (
    <>
      <div
        ref={tree}
        role="tree"
        aria-label={label}
        className={styles['diagram']}
        style={{ inlineSize: widthPx, blockSize: heightPx }}
        onKeyDown={onKeyDown}
        onFocus={onFocus}
        onPointerLeave={() => setFocusedPath(null)}
      >
        {boxes.map((box) => (
          <div
            key={box.path}
            role="treeitem"
            aria-level={box.depth}
            aria-selected={box.path === tabStop?.path}
            aria-current={box.isActive}
            aria-label={describeState(chart, box.path, box.hiddenCount)}
            tabIndex={box.path === tabStop?.path ? 0 : -1}
            data-path={box.path}
            data-leaf={boxes.every(({ path }) => !path.startsWith(`${box.path}.`)) || undefined}
            className={styles['state']}
            style={boxStyle(box)}
            onPointerEnter={() => setFocusedPath(box.path)}
          >
            <StateHeader box={box} />
          </div>
        ))}
        <Arrows layout={layout} focusedPath={focusedPath} taken={taken} />
        <TransitionLabels layout={layout} />
      </div>
      <p className={styles['description']} aria-hidden="true">
        {focusedPath === null
          ? 'Hover over a state, or use the arrow keys to move between states.'
          : describeState(chart, focusedPath)}
      </p>
    </>
  );
}

/** Returns the chart's layout, memoized so that it is not recomputed on every clock update. */
function useLayout({ chart, detail, minWidthPx = 0, taken }: ChartDiagramProps): StatechartLayout {
  const [from, to] = [taken?.from, taken?.to];
  const stateKey = chart.active.join(' ');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `stateKey`, `from` and `to` compare `chart` and `taken` by value.
  return useMemo(
    () => layoutStatechart(chart, detail, minWidthPx, taken),
    [chart.chart, stateKey, detail, minWidthPx, from, to],
  );
}

const boxStyle = ({ x, y, w, h }: StateBox) => ({
  insetInlineStart: x,
  insetBlockStart: y,
  inlineSize: w,
  blockSize: h,
});

function StateHeader({ box: { name, hiddenCount, initial } }: { readonly box: StateBox }) {
  return (
    <span className={styles['head']} style={{ blockSize: STATE_HEADER_HEIGHT_PX }}>
      <i className={styles['dot']} data-initial={initial || undefined} />
      <span>{name}</span>
      {hiddenCount > 0 ? <small className={styles['folded']}>{hiddenCount} inside</small> : null}
    </span>
  );
}

/** Left leads to the parent, and Right to the first child. */
function boxForKey(boxes: readonly StateBox[], at: number, key: string): StateBox | undefined {
  const current = boxes[at]?.path;
  return {
    ArrowDown: boxes[at + 1],
    ArrowUp: boxes[at - 1],
    Home: boxes[0],
    End: boxes.at(-1),
    ArrowLeft: boxes.findLast(({ path }) => current?.startsWith(`${path}.`)),
    ArrowRight: boxes.find(({ path }) => path.startsWith(`${current}.`)),
  }[key];
}

interface ArrowsProps {
  readonly layout: StatechartLayout;
  readonly focusedPath: string | null;
  readonly taken: TakenTransition | null;
}

function Arrows({ layout: { arrows, widthPx, heightPx }, focusedPath, taken }: ArrowsProps) {
  return (
    <svg className={styles['arrows']} width={widthPx} height={heightPx} aria-hidden="true">
      {arrows.map((arrow) => {
        const [endX, endY] = arrow.points.at(-1) ?? [0, 0];
        const arrowheadDx = arrow.side === 'right' ? 6 : -6;
        const isTaken = arrow.from === taken?.from && arrow.to === taken.to;
        return (
          <g
            key={`${arrow.from} ${arrow.to}`}
            className={styles['arrow']}
            data-active={arrow.isActive || undefined}
            data-focused={arrow.from === focusedPath || undefined}
            data-taken={isTaken || undefined}
          >
            <path className={styles['line']} d={roundedArrowPath(arrow)} />
            <path className={styles['arrowhead']} d={`M${endX},${endY}l${arrowheadDx},-4v8z`} />
          </g>
        );
      })}
    </svg>
  );
}

function TransitionLabels({ layout: { labels, boxes } }: { readonly layout: StatechartLayout }) {
  return (
    <div aria-hidden="true" className={styles['labels']}>
      {labels.map(({ from, to, lines, x, y, side, isActive, w }) => (
        <span
          key={`${from} ${to}`}
          data-active={isActive || undefined}
          data-side={side}
          style={{
            insetInlineStart: x,
            insetBlockStart: y - STATE_LINE_HEIGHT_PX / 2,
            inlineSize: w + 1,
          }}
        >
          {lines.map((line) => (
            <span key={line}>{line}</span>
          ))}
        </span>
      ))}
      {boxes.flatMap(({ path, internalEvents }) =>
        internalEvents.map(({ text, x, y }) => (
          <small
            key={`${path} ${text}`}
            style={{ insetInlineStart: x, insetBlockStart: y - STATE_LINE_HEIGHT_PX / 2 }}
          >
            {text}
          </small>
        )),
      )}
    </div>
  );
}
