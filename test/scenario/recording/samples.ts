/** A small file in each known format. All of them were written for these tests. */
import { jaeger, otlp, span, zipkin } from './write-spans.ts';

const minutes = Array.from({ length: 1440 }, (_, minute) => minute + 1);

export const json = (value: unknown): string => `${JSON.stringify(value, null, 1)}\n`;
export const minute = (minutes: string): string => `2026-03-02T09:${minutes}:00+00:00`;

/** The response to a range query with a step of 15 s. */
export const matrix = (...series: (readonly [labels: object, values: readonly (number | string)[]])[]): string => {
  const result = series.map(([metric, values]) => ({
    metric,
    values: values.map((value, at) => [1_772_443_800 + 15 * at, String(value)]),
  }));
  return JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } });
};

/** Three traces of two spans each. */
const SPANS = [0, 2, 5].flatMap((second) => [
  span(`a${second}`, 'b1', { start: 1000 * second, kind: 'server' }),
  span(`a${second}`, 'b2', { start: 1000 * second + 1, parent: 'b1', kind: 'client' }),
]);

/** By format: a file, and its times in seconds or its pairs of a time and a rate per second. */
export const SAMPLES: Readonly<Record<string, readonly [text: string, load: unknown]>> = {
  otlp: [otlp(SPANS), [0, 2, 5]],
  jaeger: [jaeger(SPANS), [0, 2, 5]],
  zipkin: [zipkin(SPANS), [0, 2, 5]],
  'access-log': [
    `10.0.0.1 - - [02/Mar/2026:09:30:00 +0100] "GET /a?b=\\x22c HTTP/1.1" 200 612 "-" "curl/8"
10.0.0.2 - ann b [02/Mar/2026:09:30:02 +0100] "GET /\\"odd HTTP/1.1" 404 0 "-" "x"
10.0.0.3 - - [02/Mar/2026:09:30:04 +0100] "\\x16\\x03" 400 0 "-" "-"
`,
    [0, 2, 4],
  ],
  k6: [
    `metric_name,timestamp,metric_value,check,error,status,url,extra_tags,metadata
vus,1772443800,1.000000,,,,,,
http_reqs,1772443801,1.000000,,,200,http://localhost/,,
http_req_duration,1772443801,38.500000,,,200,http://localhost/,,
http_reqs,1772443803,1.000000,,,200,"http://localhost/?a=1,2",,
`,
    [1, 3],
  ],
  'k6-json': [
    `{"type":"Metric","data":{"name":"http_reqs","type":"counter"},"metric":"http_reqs"}
{"metric":"vus","type":"Point","data":{"time":"2026-03-02T09:30:00.5+01:00","value":3,"tags":{}}}
{"metric":"http_reqs","type":"Point","data":{"time":"2026-03-02T09:30:01.5+01:00","value":1,"tags":{"url":"/\\""}}}
{"metric":"http_reqs","type":"Point","data":{"time":"2026-03-02T08:30:02.500000001Z","value":1,"tags":{"url":"/"}}}
`,
    [1, 2],
  ],
  'azure-functions-2019': [
    `HashOwner,HashApp,HashFunction,Trigger,${minutes.join()}
o1,a1,f1,http,${minutes.map((minute) => (minute === 1440 ? 60 : 0)).join()}
o1,a1,f2,http,${minutes.map((minute) => (minute === 1 ? 120 : 0)).join()}
o2,a2,f3,timer,${minutes.map(() => 1).join()}
`,
    [...minutes.map((minute) => [(minute - 1) * 60, minute === 1 ? 2 : minute === 1440 ? 1 : 0]), [86_400, 0]],
  ],
  'azure-functions-2021': ['app,func,end_timestamp,duration\na1,f1,12.5,0.134\na2,f2,10.25,42.4\n', [10.25, 12.5]],
  'azure-llm': [
    'TIMESTAMP,ContextTokens,GeneratedTokens\n2023-11-16 18:15:46.6805900,374,44\n2023-11-16 18:15:50.6805900,396,109\n',
    [0, 4],
  ],
  'google-2011': [
    '0,,341,0,u1,3,n1,l1\n600000000,,625,0,u2,2,n2,l2\n600100000,,625,1,u2,2,n2,l2\n603500000,,626,0,u3,0,n3,l3\n',
    [0, 3.5],
  ],
  'alibaba-2018': [
    'M1,2,j_1,1,Terminated,100,160,50,0.2\nM2_1,1,j_2,1,Failed,70,0,50,0.1\nR1,3,j_3,1,Terminated,80,90,100,0.3\n',
    [80, 100],
  ],
  'alibaba-microservices-2021': [
    `,timestamp,msname,msinstanceid,metrics,value
0,0,m1,i1,providerRPC_MCR,10.5
1,0,m1,i1,providerRPC_RT,3.1
2,0,m2,i2,providerRPC_MCR,1.5
3,60000,m1,i1,providerRPC_MCR,20
`,
    [
      [0, 12],
      [60, 20],
    ],
  ],
  'wikipedia-2007': [
    `929840853 1190146243.324 http://en.wikipedia.org/wiki/A,_B -
929840854 1190146243.326 http://en.wikipedia.org/w/index.php?title=A;b -
929840859 1190146244.324 http://upload.wikimedia.org/x.png save
`,
    [0, 0.002, 1],
  ],
  'wikimedia-2019': [
    'relative_unix\thashed_path_query\timage_type\tresponse_size\ttime_firstbyte\n5\t83\tjpeg\t100\t0.0001\n7\t84\tpng\t9\t0.0002\n',
    [5, 7],
  ],
  har: [
    json({
      log: {
        version: '1.2',
        pages: [{ startedDateTime: '2026-03-02T08:00:00.000Z', id: 'page_1' }],
        entries: ['09:30:00.000+01:00', '08:30:02.500Z', '08:30:01.000Z'].map((clock) => ({
          startedDateTime: `2026-03-02T${clock}`,
          time: 48.2,
          request: { method: 'GET', url: 'https://shop.example/', headers: [] },
          response: { status: 200, content: { text: '{"resultType":"matrix"}' } },
        })),
      },
    }),
    [0, 1, 2.5],
  ],
  prometheus: [
    matrix([{ pod: 'a' }, [10, 20, 30]], [{ pod: 'b' }, [2.5, 2.5]]),
    [
      [0, 12.5],
      [15, 22.5],
      [30, 30],
    ],
  ],
  cloudwatch: [
    json({
      MetricDataResults: [
        {
          Id: 'm1',
          Label: 'RequestCount',
          Timestamps: ['34', '31', '30'].map(minute),
          Values: [180, 120, 60],
          StatusCode: 'Complete',
        },
        { Id: 'm2', Label: 'TargetResponseTime', Timestamps: [minute('30')], Values: [0.25], StatusCode: 'Complete' },
      ],
      Messages: [],
    }),
    [
      [0, 1],
      [60, 2],
      [120, 0],
      [240, 3],
    ],
  ],
  'cloudwatch-statistics': [
    json({
      Label: 'RequestCount',
      Datapoints: [
        ['35', 600],
        ['30', 300],
        ['50', 900],
      ].map(([at, Sum]) => ({ Timestamp: minute(String(at)), SampleCount: 7, Sum, Unit: 'Count' })),
    }),
    [
      [0, 1],
      [300, 2],
      [600, 0],
      [1200, 3],
    ],
  ],
  'jmeter-xml': [
    `<?xml version="1.0" encoding="UTF-8"?>
<testResults version="1.2">
<httpSample t="20" ts="1772443801500" s="true" lb="a &gt; b" rc="200" rm="OK" tn="Users 1-2">
  <responseData class="java.lang.String">&lt;httpSample ts="1"/&gt;&#x1b;</responseData>
</httpSample>
<sample t="3000" ts="1772443800000" s="true" lb="buy" rc="200" rm="Number of samples in transaction : 1, number of failing samples : 0" tn="Users 1-1">
  <httpSample t="3000" ts="1772443800000" s="true" lb="pay" rc="200" rm="OK" tn="Users 1-1">
    <httpSample t="2000" ts="1772443800000" s="true" lb="pay-0" rc="302" rm="Found" tn="Users 1-1"/>
    <httpSample t="1000" ts="1772443802000" s="true" lb="pay-1" rc="200" rm="OK" tn="Users 1-1"/>
  </httpSample>
</sample>
</testResults>
`,
    [0, 1.5, 2],
  ],
  jmeter: [
    `timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,failureMessage,bytes
1772443801500,20,home,500,Error,Users 1-2,text,false,"expected ""ok"",
got nothing",90
1772443800000,3000,pay,200,OK,Users 1-1,text,true,,900
1772443800000,2000,pay-0,302,Found,Users 1-1,text,true,,100
1772443802000,1000,pay-1,200,OK,Users 1-1,text,true,,800
1772443800000,3000,buy,200,"Number of samples in transaction : 1, number of failing samples : 0",Users 1-1,,true,,900
`,
    [0, 1.5, 2],
  ],
  gatling: [
    `ASSERTION\tAAEBAAEF
RUN\tshop.Buy\tbuy\t1772443790000\t \t3.9.5
USER\tBuyers\tSTART\t1772443799000
REQUEST\t\thome\t1772443800500\t1772443800600\tOK\t 
REQUEST\tcheckout\tpay "now\t1772443800000\t1772443801000\tKO\tstatus.find.is(200), but actually found 500
GROUP\tcheckout\t1772443800000\t1772443801000\t1000\tKO
ERROR\tno attribute named 'cart'\t1772443801000
REQUEST\t\thome\t1772443802000\t1772443802100\tOK\t 
`,
    [0, 0.5, 2],
  ],
  locust: [
    `Timestamp,User Count,Type,Name,Requests/s,Failures/s,50%,Total Request Count,Total Failure Count
1772443800,0,,Aggregated,0.000000,0.000000,N/A,0,0
1772443801,10,GET,/,0.000000,0.000000,5,25,0
1772443801,10,,Aggregated,0.000000,0.000000,5,25,0
1772443803,10,GET,/,12.500000,0.000000,5,85,0
1772443803,10,,Aggregated,12.500000,0.000000,5,85,0
`,
    [
      [0, 25],
      [1, 30],
      [3, 0],
    ],
  ],
  vegeta: [
    `1772443800500000000,200,1200000,0,2,,b2s=,,1,GET,http://shop.example/,
1772443800000000000,0,900000000,0,0,"Get ""http://shop.example/"": EOF",,,0,GET,http://shop.example/,
1772443801000000000,200,1100000,0,2,,b2s=,,2,GET,http://shop.example/,
`,
    [0, 0.5, 1],
  ],
  'vegeta-json': [
    ['00.5', '00', '01.000000001']
      .map(
        (second, seq) =>
          `{"attack":"","seq":${seq},"code":200,"timestamp":"2026-03-02T09:30:${second}+01:00","latency":1200000,"bytes_out":0,"bytes_in":2,"error":"","body":null}\n`,
      )
      .join(''),
    [0, 0.5, 1],
  ],
  w3c: [
    `#Software: Microsoft Internet Information Services 10.0
#Date: 2026-03-02 23:59:58
#Fields: date time cs-method cs-uri-stem sc-status time-taken
2026-03-02 23:59:58 GET /a 200 15
2026-03-03 00:00:01 GET /b 200 31
#Fields: time-taken sc-status date time s-port
5100 500 2026-03-03 00:00:04 443
`,
    [0, 1, 3],
  ],
  alb: [
    [
      ['01.000000', '00.750000'],
      ['03.000000', '00.250000'],
      ['04.000000', '03.250000'],
    ]
      .map(
        ([ended, began]) =>
          `h2 2026-03-02T09:30:${ended}Z app/shop/50dc 192.0.2.1:2817 10.0.0.1:80 0.000 0.250 0.000 200 200 34 366 "GET https://shop.example:443/ HTTP/2.0" "A \\"B\\" 1.0" - - arn:group "Root=1-5" "-" "-" 0 2026-03-02T09:30:${began}Z "forward" "-" "-"\n`,
      )
      .join(''),
    [0, 0.5, 3],
  ],
  envoy: [
    `[2026-03-02T09:30:01.250Z] "GET /a HTTP/1.1" 200 - 0 310 14 13 "-" "curl/8" "id-1" "shop.example" "10.0.0.5:80"
[2026-03-02T09:30:00.250Z] "GET /b HTTP/2" 503 UF 0 91 5000 - "-" "curl/8" "id-0" "shop.example" "10.0.0.5:80"
[2026-03-02T09:30:06.000Z] "POST /c HTTP/1.1" 404 NR 12 0 0 - "-" "curl/8" "id-2" "shop.example" "-"
`,
    [0, 1, 5.75],
  ],
  grafana: [
    `"Time","web-1","web-2"
2026-03-02 09:30:00,1.20K req/s,40.5 req/s
2026-03-02 09:30:15,980 req/s,20 req/s
2026-03-02 09:30:30,600 req/min,0 req/s
`,
    [
      [0, 1240.5],
      [15, 1000],
      [30, 10],
    ],
  ],
};
