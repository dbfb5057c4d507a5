import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useAppState, usePage } from '../hooks/page.ts';
import { useElementSize } from '../hooks/use-element-size.ts';
import { IconButton } from '../kit/button.tsx';
import { TermText } from '../kit/term-text.tsx';
import { keepFocusInRegion } from '../layout/regions.ts';
import styles from './scenario-description.module.css';

/**
 * Shows the description of the scenario that was just opened. The diagram shrinks to make space for
 * it, so nothing is covered.
 */
export function ScenarioDescription() {
  const { store, announce } = usePage();
  const scenario = useAppState((state) => state.describedScenario);
  const isLanding = useAppState((state) => state.isLanding);
  const strip = useRef<HTMLElement>(null);
  const height = useElementSize(strip)?.height ?? 0;
  // The landing page is positioned outside React's layout, so pass it the height in a CSS variable.
  useEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--description-height', `${height}px`);
    return () => void style.removeProperty('--description-height');
  }, [height]);
  useEffect(() => {
    if (scenario) announce(`${scenario.title}. ${scenario.says}`);
  }, [scenario, announce]);
  if (!scenario) return null;
  const close = (): void => {
    keepFocusInRegion();
    store.getState().setDescribedScenario(null);
  };
  return (
    <section
      ref={strip}
      className={styles['description']}
      aria-label="Scenario description"
      data-simple={isLanding || undefined}
    >
      <p>
        <strong>{scenario.title}:</strong> <TermText text={scenario.says} />
      </p>
      <IconButton label="Hide the description" icon={X} onClick={close} />
    </section>
  );
}
