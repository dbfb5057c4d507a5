import { domScreen } from '../screen/dom-screen.tsx';
import { DrillPage } from './drill-page.ts';

export const DrillScreen = domScreen((page, shell) => new DrillPage(page, shell));
