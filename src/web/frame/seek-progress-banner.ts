import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, getText, setText } from '../../graphics/host/dom.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import { buttonClass } from './button-class.ts';
import styles from './seek-progress-banner.module.css';

const STOP_LABEL = 'Stop here';
/** A seek that takes longer than this is announced to screen readers. */
const ANNOUNCE_DELAY_MS = 1_000;

/**
 * Shows a banner during every long seek, with a button that stops the seek at the current position.
 * Returns a function that removes it.
 */
export function mountSeekProgressBanner(player: RunPlayer): () => void {
  const text = createElement('span', undefined);
  const bar = createElement('progress', undefined);
  const percent = createElement('bdi', styles['percent']);
  const stop = createButton(buttonClass('line'), () => player.pause(), STOP_LABEL);
  const label = createElement('label', undefined, text, bar);
  const banner = createElement('section', styles['banner'], label, percent, stop);
  banner.ariaLabel = 'Seek progress';
  // Screen readers do not announce a live region that is inserted with its text already in it.
  const liveRegion = createElement('p', 'visually-hidden');
  liveRegion.ariaLive = 'polite';
  document.body.append(liveRegion);
  let announceTimer = 0;

  const show = (): void => {
    // Insert the banner first in the document, so that one press of Tab reaches its button.
    document.body.prepend(banner);
    announceTimer = window.setTimeout(() => {
      liveRegion.textContent = `${getText(text)}. Choose “${STOP_LABEL}” to cancel.`;
    }, ANNOUNCE_DELAY_MS);
  };
  const hide = (): void => {
    clearTimeout(announceTimer);
    liveRegion.textContent = '';
    if (banner.contains(document.activeElement)) document.getElementById('playback')?.focus();
    banner.remove();
  };
  const update = (): void => {
    const seeking = player.seekProgress();
    if (seeking === null) {
      if (banner.isConnected) hide();
      return;
    }
    if (seeking.toUs === null) {
      setText(text, 'Searching for the next event');
      setText(percent, '');
      bar.removeAttribute('value');
    } else {
      setText(text, `Going to ${formatClockTime(seeking.toUs)}`);
      setText(percent, `${Math.floor(100 * seeking.fraction)}%`);
      bar.value = seeking.fraction;
    }
    if (!banner.isConnected) show();
  };
  update();
  const unsubscribe = player.subscribe(update);
  return () => {
    unsubscribe();
    hide();
    liveRegion.remove();
  };
}
