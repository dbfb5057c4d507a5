// Node requires this module's full path, but the type definitions declare only its directory.
declare module 'selenium-webdriver/remote/index.js' {
  export { DriverService } from 'selenium-webdriver/remote.js';
}
