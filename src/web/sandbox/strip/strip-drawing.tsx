/**
 * Draws the run's account on the strip: the actions above what clients experienced. The strip's
 * native slider lies on top of it, unseen, and takes all input.
 */

import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { percent } from '../../../app/sandbox/strip/lanes.ts';
import type { Box } from '../../../app/sandbox/strip/layout.ts';
import { sharedAxisOf } from '../../../app/sandbox/strip/shared-axis.ts';
import { flag } from '../../kit/class-names.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { useListeners } from '../../kit/hooks/use-listeners.ts';
import { LoopHandle } from './loop-handle.tsx';
import { StepButton, type StripPartProps } from './step-button.tsx';
import styles from './strip.module.css';
import { StripController, type StripTools } from './strip-controller.ts';

interface StripDrawingProps {
  readonly slider: RefObject<HTMLInputElement | null>;
  readonly digits: RefObject<HTMLElement | null>;
  readonly tools: StripTools | undefined;
}

type PartProps = Pick<StripPartProps, 'strip'>;

export function StripDrawing({ slider, digits, tools }: StripDrawingProps) {
  const sandbox = useSandbox();
  const [strip] = useState(() => new StripController(sandbox));
  const rows = useRef<HTMLDivElement>(null);
  const handle = useRef<HTMLDivElement>(null);
  const isShared = useStore(sharedAxisOf(sandbox), (axis) => axis.isShared);
  useListeners(slider, (input, signal) => {
    if (rows.current && handle.current)
      strip.attach({ slider: input, rows: rows.current, handle: handle.current, digits }, signal);
  });
  useLayoutEffect(() => strip.followTools(tools), [strip, tools]);
  return (
    <>
      {/* The slider's value and the list say the same to a screen reader. */}
      <div ref={rows} className={styles['rows']} aria-hidden="true">
        <Lanes strip={strip} />
        <Note strip={strip} />
      </div>
      <div className={styles['overlay']}>
        <div className={styles['rail']}>
          <div
            ref={handle}
            className={styles['handle']}
            data-handle=""
            data-shared={flag(isShared)}
          />
        </div>
        <StepButton strip={strip} slider={slider} />
        <Tooltip strip={strip} />
        <LoopHandle end="fromUs" strip={strip} slider={slider} />
        <LoopHandle end="toUs" strip={strip} slider={slider} />
      </div>
    </>
  );
}

/** Percentages also fit a printed sheet, which is laid out without a new drawing. */
const drawBoxes = (boxes: readonly Box[], widthPx: number) =>
  boxes.map(({ kind, left, right, text }, k) => (
    <div
      // biome-ignore lint/suspicious/noArrayIndexKey: a reused box keeps the translation of unchanged text.
      key={k}
      data-kind={kind}
      style={{ left: percent(left / widthPx), width: percent((right - left) / widthPx) }}
    >
      {text}
    </div>
  ));

function Lanes({ strip }: PartProps) {
  const { marks, lanes, widthPx } = useStore(strip.view, ({ rows }) => rows);
  return (
    <>
      <div className={styles['marks']}>{drawBoxes(marks, widthPx)}</div>
      <div className={styles['names']}>
        {lanes.map(({ key, name, isTall }) => (
          <div key={key} data-tall={flag(isTall)}>
            {name}
          </div>
        ))}
      </div>
      <div className={styles['lanes']} data-lanes>
        {lanes.map(({ key, boxes, isTall, requests }) => (
          <div key={key} data-tall={flag(isTall)} data-requests={requests}>
            {drawBoxes(boxes, widthPx)}
          </div>
        ))}
      </div>
    </>
  );
}

function Note({ strip }: PartProps) {
  const { text, isDisplaced } = useStore(strip.view, ({ note }) => note);
  return (
    <div className={styles['note']} data-displaced={flag(isDisplaced)}>
      {text}
    </div>
  );
}

function Tooltip({ strip }: PartProps) {
  const { text, fraction } = useStore(strip.view, ({ tooltip }) => tooltip);
  return (
    <div
      className={styles['tooltip']}
      aria-hidden="true"
      style={{ left: percent(fraction), translate: percent(-fraction) }}
    >
      {text}
    </div>
  );
}
