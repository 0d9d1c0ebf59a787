/** `node backend.js PORT SLOTS BACKLOG`: a web server in a process of its own, which a trial can signal. It ends with its parent. */
import { WebServer } from './web-server.ts';

const [port, slots, backlog] = process.argv.slice(2).map(Number);
process.once('disconnect', () => process.exit());
await new WebServer(slots).listen(port, backlog);
process.send?.('listening');
