import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { IconButton } from '../../kit/button.tsx';
import { focusRegion } from '../../kit/focus-region.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { useElementSize } from '../../kit/hooks/use-element-size.ts';
import { TermText } from '../../kit/term-text.tsx';
import styles from './scenario-description.module.css';

/**
 * Shows the title of the link and the description of the scenario that were just opened. The diagram
 * shrinks to make space for them, so nothing is covered.
 */
export function ScenarioDescription() {
  const isShown = useAppState(
    (state) => state.describedScenario !== null || state.linkTitle !== '',
  );
  return isShown ? <DescriptionStrip /> : null;
}

function DescriptionStrip() {
  const { store, announce } = usePage();
  const scenario = useAppState((state) => state.describedScenario);
  const linkTitle = useAppState((state) => state.linkTitle);
  const title = linkTitle || scenario?.title;
  const strip = useRef<HTMLElement>(null);
  const height = useElementSize(strip)?.height ?? 0;
  // A screen has a fixed position, so pass it the height in a CSS variable.
  useEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--description-height', `${height}px`);
    return () => void style.removeProperty('--description-height');
  }, [height]);
  useEffect(() => {
    if (title) announce(scenario ? `${title}. ${scenario.says}` : title);
  }, [title, scenario, announce]);
  if (title === undefined) return null;
  const close = (): void => {
    focusRegion(document.getElementById('stage'), { preventScroll: true });
    store.getState().setDescribedScenario(null);
    store.getState().setLinkTitle('');
  };
  return (
    <section
      ref={strip}
      className={styles['description']}
      aria-label={scenario ? 'Scenario description' : 'Link title'}
      data-titled={linkTitle !== '' || undefined}
    >
      <p>
        <strong>{scenario ? `${title}:` : title}</strong>{' '}
        {scenario && <TermText text={scenario.says} />}
      </p>
      <IconButton
        label={scenario ? 'Hide the description' : 'Hide the title'}
        icon={X}
        onClick={close}
      />
    </section>
  );
}
