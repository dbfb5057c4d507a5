import { type PropsWithChildren, type ReactNode, useLayoutEffect, useRef } from 'react';
import { showsStrip } from '../../../app/sandbox/shown-state.ts';
import { eventTimelineOf } from '../../frame/event-timeline.ts';
import styles from '../../frame/playback-bar.module.css';
import { bindTimeSlider } from '../../frame/playback-controls.ts';
import { classNames, flag } from '../../kit/class-names.ts';
import { useSandbox, useSandboxState } from '../../kit/hooks/sandbox.ts';
import { useAccountParts } from '../account-loader.ts';
import type { StripTools } from './strip-controller.ts';

interface StripProps extends PropsWithChildren {
  /** With tools, the children take the clock's place. */
  readonly tools?: StripTools | undefined;
  /** Lies under the plain slider. */
  readonly marks?: ReactNode;
}

/**
 * The timeline below the picture: a plain slider, until the account has loaded and draws the run
 * there. The slider stays in the page, so it keeps the focus. It and the clock follow playback
 * without rendering again.
 */
export function Strip({ tools, marks, children }: StripProps) {
  const { playing, frames } = useSandbox();
  const { player } = playing;
  const parts = useAccountParts();
  const { isShown, hasAccount, isComparing } = useSandboxState((state) => ({
    isShown: showsStrip(state),
    hasAccount: state.account !== 'none',
    isComparing: !!player.run().leftOut?.length,
  }));
  const slider = useRef<HTMLInputElement>(null);
  const digits = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (parts || !slider.current || !digits.current) return;
    const update = bindTimeSlider(slider.current, playing, eventTimelineOf(player), digits.current);
    update();
    return frames.subscribe(update);
  }, [parts, playing, player, frames]);
  return (
    <section
      // The strip takes its final size at once, so that nothing moves when the account has loaded.
      className={classNames(styles['strip'], hasAccount && styles['sandbox'], parts?.stripClass)}
      aria-label="Live run"
      hidden={!isShown}
      data-frame="below"
      data-playback=""
      data-comparing={flag(isComparing)}
    >
      <div className={styles['timeline']}>
        <div className={styles['time']}>
          {marks}
          <input ref={slider} type="range" min={0} step={1} aria-label="Time" />
          {parts ? <parts.StripDrawing slider={slider} digits={digits} tools={tools} /> : null}
        </div>
        <span className={styles['clock']} hidden={!!tools}>
          {/* Unlike an `<output>`, a timer is not read aloud whenever it changes. */}
          <span ref={digits} role="timer" translate="no" />
          {hasAccount ? <small>simulated</small> : null}
        </span>
      </div>
      {children}
    </section>
  );
}
