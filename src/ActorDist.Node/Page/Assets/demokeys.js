/** Every key that a demonstration writes starts with this, so that it cannot change an application's data. */
export const demoPrefix = 'dashboard-demo.';
