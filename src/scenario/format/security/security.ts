/** `security`: protected traffic, certificates and access control. Shape and printer; `compile/compile-channels.ts` compiles it. */
import type { SecuritySpec } from '../../../engine/service-runtime/channels/security-spec.ts';
import { optionalPart } from '../../decode/alternatives.ts';
import { record } from '../../decode/record.ts';
import { type Mapping, mapping, unlessEmpty } from '../../print/yaml-layout.ts';
import { accessShape, printAccess } from './access.ts';
import { certificatesShape, printCertificates } from './certificates.ts';
import { printTraffic, trafficShape } from './traffic.ts';

export const securityShape = record('security such as {traffic: {store: mutual-tls}}', {
  traffic: optionalPart(
    trafficShape,
    'for each service, by name: how the messages that it receives, sends and exchanges between its own nodes are authenticated and encrypted',
  ),
  certificates: optionalPart(certificatesShape, 'the certificates of all nodes, for the services that use TLS'),
  access: optionalPart(accessShape, 'for each service, by name: the permissions of its callers'),
});

export const printSecurity = ({ traffic, certificates, access }: SecuritySpec): Mapping =>
  mapping(
    ['traffic', unlessEmpty(printTraffic(traffic))],
    ['certificates', unlessEmpty(printCertificates(certificates))],
    ['access', unlessEmpty(printAccess(access))],
  );
