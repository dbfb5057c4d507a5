import { domScreen } from '../screen/dom-screen.tsx';
import { IncidentPage } from './incident-page.ts';

export const IncidentScreen = domScreen((page, shell) => new IncidentPage(page, shell));
