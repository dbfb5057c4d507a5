import type { ConsoleApi } from '../../app/console/console-api.ts';

declare global {
  interface Window {
    redoscope?: ConsoleApi;
  }
}
