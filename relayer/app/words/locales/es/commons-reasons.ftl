## Permissions

why-commons-only-server-records-this-once = esto solo lo registra un servidor, cuando ya están las decisiones o confirmaciones
why-commons-guest-become-member-on-page = { $wallet } es visitante; hazte miembro en la página Perfil, o con `folkmoot coop enrol`
why-commons-permission-needs-one-of-roles = el permiso { $permission } requiere una de estas funciones: { $roles }; { $wallet } no tiene ninguna
why-commons-has-no-seat-in-registered = { $wallet } no tiene puesto en ninguna cooperativa registrada en este servidor

## Mutual aid

why-commons-help-offered-by-others-than = la ayuda la ofrecen las demás, no { $cooperative }, que es quien la pide
why-commons-has-made-no-offer = { $name } no ha hecho ninguna oferta
why-commons-money-for-has-not-been = el dinero para { $title } aún no se ha pagado

## Bookings

why-commons-shares-needs-at-least-one = el reparto necesita al menos una entrada, y cada una un peso de 1 o más
why-commons-shares-names-cooperative-twice = el reparto nombra dos veces a { $name }
why-commons-period-more-than-days-ahead = faltan más de { $max_days_ahead } días para el periodo { $period }
why-commons-period-past = el periodo { $period } ya ha pasado; ahora es { $now }
why-commons-series-exceeds-mandate = la serie supera un mandato en su fecha { $period }; contando hasta ahí, { $reason }
why-commons-search-without-words = la búsqueda { $text } no tiene letras ni cifras
why-commons-not-offered-but-open = { $name } no se ofrece durante todo el periodo { $period }; está disponible { $open }
why-commons-not-offered-all-time = { $name } no se ofrece durante todo el periodo { $period }
why-commons-say-that-you-meet-what = confirma que cumples los requisitos de { $name }: { $requirements }
why-commons-internal-so-no-other-cooperative = { $name } es de uso interno, así que ninguna otra cooperativa puede compartir su coste
why-commons-booked-only-under-exchange-propose = { $name } solo se reserva con un intercambio; propón uno
why-commons-price = el precio
why-commons-exchange-must-be-approved = el intercambio { $id } figura como «{ $status }», y debe estar aprobado
why-commons-exchange-about-another-resource-or = el intercambio { $id } trata de otro recurso o es entre otras cooperativas
why-commons-exchange-does-not-cover-time = el intercambio { $id } no cubre el periodo { $period }
why-commons-booked-choose-another-time-or = { $title } ya tiene una reserva { $booked }; elige otra hora o entra en la lista de espera
why-commons-damage-deposit-raise-dispute-for = los daños son de { $damage }, y la fianza de { $deposit }; para pedir más, abre una disputa

## Overlaps and changes to resources

why-commons-reserved = { $title } tiene una reserva { $period }; elige otro momento, o reserva con el intercambio que lo ocupa
why-commons-reserved-for-others = { $title } tiene una reserva { $period }; elige otro momento
why-commons-reserved-not-approved = { $title } tiene una reserva { $period } para el intercambio { $id }, que no está aprobado; esos días no se pueden reservar hasta que se apruebe o se retire
why-commons-change-affects-bookings = este cambio en { $name } afecta a { $count } de sus reservas e intercambios, empezando por { $ids }; { $remedy }
why-commons-end-approved-exchange = el intercambio { $id } está aprobado, y termina después del { $last } o cuando ambas cooperativas confirmen su último paso; para terminarlo antes, abre una disputa en su página o con `folkmoot exchange dispute { $exchange } MOTIVO`, y luego propón una solución que ponga fin al trato, que ambas cooperativas deben aprobar
why-commons-end-undated-exchange = el intercambio { $id } está aprobado y no caduca; ambas cooperativas deben confirmar antes su último paso, o puedes abrir una disputa en su página o con `folkmoot exchange dispute { $exchange } MOTIVO` y luego retirar el recurso
why-commons-end-proposed-exchange = retira primero el intercambio propuesto en su página o con `folkmoot exchange withdraw { $id }`
why-commons-end-booking = cancela primero la reserva en su página o con `folkmoot booking cancel { $id }`, sin coste para quien reservó

## Cooperatives

why-commons-server-must-be-origin-such = el servidor es { $server }, y debe ser un origen como https://commons.example.coop
why-commons-stewards-empty-needs-at-least = no hay responsables: hace falta al menos un puesto
why-commons-domain-must-be-in-lower = el dominio es { $domain }, y debe ir en minúsculas, como bakery.coop
why-commons-units-per-cent-0-must = las unidades por céntimo son 0, y deben ser 1 o más
why-commons-group-takes-part-already-as = el grupo { $group } ya participa, como { $name }
why-commons-domain-that-of = el dominio { $domain } es el de { $name }
why-commons-no-such-decision-of-cooperative = no existe esa decisión de la cooperativa { $id }

## Commands

why-commons-damage-was-named = se han declarado daños de { $named }; indica la misma cifra para aceptarlos, u otra, que puede ser 0
why-commons-somebody-waiting-for = alguien está esperando { $title } { $period }
why-commons-somebody-waiting-for-from-to = alguien está esperando { $title } del { $start } al { $end }
why-commons-waiting-list-full-has-places = la lista de espera está llena: tiene { $max_list } plazas
why-commons-waits-until-dispute-resolved = { $title } queda en espera hasta que se resuelva la disputa { $dispute }
why-commons-rules-give-event-other-participants = según las reglas, el evento { $event } tiene otros participantes, otras pruebas u otro importe
why-commons-has-version-not = { $id } va por la versión { $version }, no por la { $expected }
why-commons-only-server-of-records = solo el servidor de { $cooperative } registra «{ $fact }»
why-commons-only-member-asks-for = solo un miembro puede pedir «{ $fact }»
why-commons-lacks-decision-of-cooperative = a «{ $fact }» le falta la decisión de la cooperativa { $lacking }
why-commons-id-does-not-follow-from = el identificador { $event_id } no se deriva de quien actúa y de la clave
why-commons-time-not-in-years-2000 = la fecha { $now } no está entre los años 2000 y 9999
why-commons-evidence-has-null-character = la prueba contiene un carácter nulo
why-commons-creates-nothing-so-needs-aggregate = «{ $fact }» no crea nada, así que necesita un aggregate_id
why-commons-hold-on-has-lapsed = la retención de { $title } ha caducado

## Disputes

why-commons-agreement-empty = el acuerdo está vacío
why-commons-difference-that-server-has-found = una diferencia detectada por un servidor solo se cierra con una decisión
why-commons-no-resolved-dispute = no existe la disputa resuelta { $id }
why-commons-dispute-does-not-annul = la disputa { $dispute } no anula { $id }
why-commons-version-events-are-1-to = el número de la entrada es { $version }, y los eventos van del 1 al { $last }
why-commons-only-labour-has-minutes = solo el trabajo tiene minutos

## Exchanges

why-commons-exchange-between-two-cooperatives-on = un intercambio es entre dos cooperativas, y { $cooperative } está en ambos lados
why-commons-belongs-to-not-to = { $resource } pertenece a { $owner }, no a { $giver }
why-commons-end-date-before-start-date = el último día, { $end_date }, es anterior al primero, { $start_date }
why-commons-exchange-too-long = un intercambio dura como máximo { $most } días, y del { $first } al { $last } son { $days }
why-commons-exchange-past = el último día, { $last }, ya pasó: hoy es { $today } en { $zone }
why-commons-exchange-too-far-ahead = faltan más de { $most } días para el primer día, { $first }
why-commons-step = un paso
why-commons-next-step-not = el siguiente paso es el { $next }, no el { $step }

## Investments

why-commons-tranche = un tramo
why-commons-sum-of-tranches = la suma de los tramos
why-commons-tranches-add-up-to-nothing = los tramos suman cero

## Labour

why-commons-date-which-still-to-come = el día { $date } aún no ha llegado
why-commons-date-too-early = la fecha es { $date }, anterior al año { $year }
why-commons-minutes-must-be-between-1 = los minutos son { $minutes }, y deben estar entre 1 y { $max_minutes }
why-commons-only-whoever-did-work-says = solo quien hizo el trabajo dice cuánto duró
why-commons-your-own-work-somebody-else = { $title } es tu propio trabajo; debe confirmarlo otra persona

## Error codes

why-commons-none-of = { $word } no es ninguna de estas opciones: { $known }

## Members

why-commons-role-cant-be-given-only = no se puede asignar la función { $role }, solo las de miembro y coordinación

## Money

why-commons-no-currency-of-iso-4217 = { $code } no es una moneda de ISO 4217, como EUR
why-commons-at-most-are-allowed = { $what } es { $amount }, y el máximo es { $most }
why-commons-only-correction-may-be-negative = { $what } es { $amount }; solo una corrección puede ser negativa
why-commons-must-be-in = { $what } es { $amount }, y debe estar en { $taken }
why-commons-no-amount-such-as-12 = { $text } no es un importe como 12.50EUR
why-commons-has-more-than-decimals-of = { $text } tiene más de los { $decimals } decimales de { $currency }

## Motions

why-commons-cooperative-has-not-adopted = la cooperativa { $decider } no ha adoptado { $document }
why-commons-cooperative-adopted-hash-terms-have = la cooperativa { $decider } adoptó la huella { $adopted }, y las condiciones tienen { $expected }

## Resources

why-commons-must-be-between = { $what } es { $degrees }, y debe estar entre -{ $most } y { $most }
why-commons-requirement = un requisito
why-commons-availability-schedule-has-rules-at = el horario tiene { $rules } reglas, y el máximo es { $max_rules }
why-commons-photo-no-sha-256-of = la foto { $photo } no es un sha-256 de 64 dígitos hexadecimales
why-commons-fee-percent-at-most-100 = el porcentaje por cancelar es { $percent }, y el máximo es 100
why-commons-access-model-cant-go-from = el acceso no puede pasar de «{ $old }» a «{ $new }»; retira el recurso y ofrécelo de nuevo
why-commons-word-on-request = previa solicitud
why-commons-word-by-exchange = con un intercambio
why-commons-word-internal = solo sus miembros

## Schedules

why-commons-period-does-not-end-after = el periodo { $period } no termina después de empezar
why-commons-period-does-not-start-in = el periodo { $period } no empieza entre los años { $first } y { $last }
why-commons-period-longer-than-days = el periodo { $period } dura más de { $max_days } días
why-commons-period-not-in-whole-seconds = el periodo { $period } no está en segundos enteros
why-commons-from-to = del { $start } al { $end }
why-commons-series-has-more-than-dates = la serie { $rule } tiene más de { $max_list } fechas; ponle fin con COUNT o UNTIL
why-commons-series-count-too-high = COUNT es { $count }, y una serie tiene como máximo { $max_list } fechas; reduce COUNT y reserva las fechas posteriores en otra serie
why-commons-series-until-too-late = la serie { $rule } tiene más de { $max_list } fechas; pon UNTIL en { $last } o antes, y reserva las fechas posteriores en otra serie
why-commons-rule-has-no-date = la regla { $rule } no tiene ninguna fecha
why-commons-rule-cant-be-used = no se puede usar la regla { $rule }: { $error }
why-commons-rule-not-in-ascii = la regla { $rule } no está en ASCII
why-commons-rule-line-unsupported = una regla no admite { $name }; usa RRULE, DTSTART, DTEND y EXDATE
why-commons-rule-needs-one-rrule = una regla necesita exactamente un RRULE, y esta tiene { $count }
why-commons-rule-numbered-day = un día numerado en BYDAY, como 2TU, necesita FREQ=MONTHLY o FREQ=YEARLY
why-commons-rule-start-differs = { $name } es { $given } en { $zone }, y el primer periodo tiene { $own }; haz que coincidan
why-commons-rule-exdate-misses = EXDATE { $value } no excluye nada, porque cada periodo empieza a las { $start } en { $zone }
why-commons-rule-time-unreadable = { $name } tiene { $value }, y necesita una fecha u hora como 20270331 o 20270331T170000, con una Z para UTC
why-commons-rule-day-unreadable = BYDAY tiene { $value }, y necesita una lista como MO,TU,WE o 2TU,-1FR
why-commons-rule-too-frequent = FREQ es { $frequency }, y debe ser DAILY, WEEKLY, MONTHLY o YEARLY; indica una regla para cada hora del día
why-commons-rule-time-differs = { $part } es { $given }, y debe ser { $own } porque el primer periodo empieza a las { $start } en { $zone }; quítalo o cambia el inicio, e indica una regla para cada hora del día
why-commons-no-time-zone-such-as = { $name } no es una zona horaria como Europe/Madrid

## Search

why-commons-free-from-free-until-go = «Desde» y «Hasta» deben indicarse juntos
why-commons-latitude-longitude-within-km-go = latitude, longitude y within_km deben indicarse juntos; añade { $missing }
why-commons-max-cost-unreadable = no se puede leer max_cost: { $reason }
why-commons-max-cost-negative = max_cost es { $amount }, y debe ser 0 o más
why-commons-q-has-bytes-at-most = la búsqueda ocupa { $bytes } bytes, y el máximo es { $max_name }
why-commons-search-too-slow = la búsqueda necesita más de { $most } pasos; elige un periodo más corto, un tipo, una cooperativa o un lugar

## Lookups

why-commons-no-longer-offered = { $title } ya no se ofrece
why-commons-no = no existe { $what } { $id }
why-commons-no-registered-cooperative = la cooperativa { $id } no está registrada
why-commons-no-aggregate = no existe el registro { $id }
why-commons-no-exchange = no existe el intercambio { $id }

## Limits and steps

why-commons-for-to-say-not-for = este paso le corresponde a { $sides }, no a { $cooperative }
why-commons-for-or-to-say-not = este paso le corresponde a { $first } o a { $second }, no a { $cooperative }
why-commons-not-its-next-step = { $title } figura como «{ $status }», así que este paso no es posible ahora
why-commons-decides-each-dealing-by-vote = { $name } decide cada trato por votación; propón un intercambio
why-commons-may-cost-its-members-may = puede costarle a { $name } { $most }, y sus miembros pueden comprometer { $mandate } sin votación; propón un intercambio
why-commons-empty = { $what } está en blanco
why-commons-has-bytes-at-most-are = { $what } ocupa { $bytes } bytes, y el máximo es { $limit }
why-commons-not-one-line-of-visible = { $what } no es una sola línea de texto visible
why-commons-texts-have-bytes-together-at = los textos ocupan { $bytes } bytes en total, y el máximo es { $max_fact }
why-commons-has-control-character-or-direction = { $what } contiene un carácter de control o una marca de dirección
why-commons-has-entries-at-most-are = { $what } tiene { $entries } entradas, y el máximo es { $max_list }

## Requests

why-commons-email-no-address-such-as = el correo no es una dirección como ana@bakery.coop
why-commons-skill = una habilidad

## Statuses

why-commons-word-active = en activo
why-commons-word-proposed = por decidir
why-commons-word-approved = aprobado
why-commons-word-waiting = en lista de espera
why-commons-word-held = retenida
why-commons-word-recorded = por confirmar
why-commons-word-confirmed = confirmado
why-commons-word-in-use = en uso
why-commons-word-settled = saldado
why-commons-word-fulfilled = atendida
why-commons-word-resolved = resuelta
why-commons-word-cancelled = cancelada
why-commons-word-annulled = anulado

## Event store

why-commons-servers-writer-has-stopped = el proceso de escritura del servidor se ha detenido
why-commons-this-idempotency-key-made-event = esta clave de idempotencia creó el evento { $event }, que dice otra cosa

## Proofs on chain

why-commons-servers-node-does-not-answer = el nodo del servidor no responde; vuelve a intentarlo en un momento
why-commons-seal-of-group-broken = el sello del grupo { $group } no es válido: { $error }
why-commons-this-server-has-no-account = este servidor no tiene ninguna cuenta del grupo { $group }
why-commons-charter-of-group-does-not = las reglas del grupo { $group } no nombran la cuenta { $account } de este servidor
why-commons-no-account-of-group = { $account } no es una cuenta del grupo { $group }
why-commons-waits-for-no-decision-of = { $title } no espera ninguna decisión de la cooperativa { $name }
why-commons-proposal-about-this-already = la propuesta { $proposal } ya trata de esto, y figura como «{ $status }»
why-commons-no-cooperative = no existe la cooperativa { $cooperative }

## Eligibility

why-commons-mandate-lost = la cadena ya no contiene el mandato de { $name }, que debe volver a decidir sus disposiciones; o propón un intercambio

## Batches and idempotency keys

why-commons-batch-has-1-to-commands = un lote tiene de 1 a { $max_batch } órdenes, no { $found }
why-commons-commands-of-batch-must-be = las órdenes de un lote deben ser para un mismo servidor
why-commons-has-no-seat-in-group = { $wallet } no tiene puesto en el grupo { $group }, o este servidor no trabaja para ese grupo
why-commons-group-has-not-taken-seat = el grupo { $group } no ha ocupado un puesto en la red { $network }
why-commons-denom-which-no-coin-can = ningún token puede llamarse { $denom }
why-commons-batch-has-at-most-bookings = un lote tiene como máximo { $max_list } reservas, no { $dear }
why-commons-no-event-was-written-try = no se registró ningún evento; vuelve a intentarlo con la misma clave
why-commons-idempotency-key-has-1-to = una clave de idempotencia debe ocupar de 1 a { $limit } bytes, no { $bytes }

## Database

why-commons-servers-database-cant-be-used = la base de datos del servidor no está disponible ahora mismo; vuelve a intentarlo con la misma clave

## Requests to other servers

why-commons-has-taken-but-its-feed = { $server } lo ha aceptado, pero aún no lo muestra en su registro; vuelve a intentarlo con la misma clave
why-commons-server-cant-be-reached-just = ahora mismo no se puede contactar con el servidor { $server } ({ $error }); vuelve a intentarlo con la misma clave
why-commons-server-not-reached-by-https = el servidor { $server } debe usar HTTPS y estar en la red pública de internet
why-commons-server-answers-with-more-than = el servidor { $server } responde con más de { $max_answer } bytes
why-commons-no-group-of-network-has = ningún grupo de la red { $network } ha sellado esto

## Requests from other servers

why-commons-request-for-this = la petición es para { $server }, y este servidor es { $origin }
why-commons-requests-time-s-off-at = la hora de la petición se desvía { $skew } s, y el máximo es { $max_skew }
why-commons-command-not-of-member-of = la orden { $id } no es de un miembro de la cooperativa que la selló, o aquí aún no consta
why-commons-what-command-about-not-written = este servidor no lleva el registro al que se refiere la orden { $id }

## Governance

why-commons-payment-has-its-terms-as = el texto de un pago son sus condiciones, y no admite descripción
why-commons-proposal-needs-title-or-aggregate = una propuesta necesita un título o un aggregate_id

## Server

why-commons-server-still-reading-chain-try = el servidor aún está leyendo la cadena; vuelve a intentarlo en un momento

## Sign-in

why-commons-has-no-seat-in-cooperative = { $wallet } no tiene puesto en la cooperativa { $cooperative }
why-commons-has-no-seat-in-group-of = { $wallet } no tiene puesto en ningún grupo de la red para el que trabaje este servidor
why-commons-sign-in-first-send-access = inicia sesión primero, y envía el token de acceso como `Authorization: Bearer …`
why-commons-challenge-not-this-servers-or = el desafío no es de este servidor, o tiene más de { $seconds } s

## OpenID providers

why-commons-this-account-bound-to-no = esta cuenta no está vinculada a ningún puesto; inicia sesión una vez con tu cartera, con este token como `bind`
why-commons-token-for-seat-in = el token es para { $cooperative }, y el puesto está en { $domain }
why-commons-this-server-has-no-identity = este servidor no tiene proveedor de identidad
why-commons-token-of-not-good = el token de { $issuer } no es válido: { $error }
why-commons-token-not-signed-by-key = el token no está firmado con una clave de { $issuer }
why-commons-identity-provider-cant-be-asked = no se puede consultar al proveedor de identidad: { $error }

## Sessions

why-commons-token-has-expired-or-not = el token ha caducado o no es de este servidor; vuelve a iniciar sesión
why-commons-this-challenge-was-used-before = este desafío ya se usó
why-commons-has-signed-in-times-within = { $wallet } ha iniciado sesión { $max_sessions } veces en una hora
why-commons-refresh-token-was-used-twice = un token de renovación se usó dos veces, así que su sesión ha terminado; vuelve a iniciar sesión

## Member accounts

why-commons-seat-has-ended = el puesto ya no existe
why-commons-another-member-has-this-email = otro miembro tiene esta dirección de correo
why-commons-profile-cant-be-encrypted = no se puede cifrar el perfil
why-commons-no-member = no existe el miembro { $id }
why-commons-member-of-another-cooperative = el miembro { $id } es de otra cooperativa

## Queries

why-commons-no-resource = no existe el recurso { $id }
why-commons-type-must-be-one-of = el tipo es { $name }, y debe ser uno de estos: { $known }
why-commons-trails-have-more-than-events = los historiales tienen más de { $max_trails } eventos; pídelos página a página

## Hand-over, payments, departures and accounts

why-commons-too-early = { $title } tiene reserva { $period }, y se entrega como mucho { $hours } horas antes
why-commons-handed-over = { $name } dice que ha entregado { $title }; confírmalo o abre una disputa
why-commons-nobody-paid = ninguna tesorería ha pagado por { $document }
why-commons-departed = { $name } ha dejado la red
why-commons-not-partners = { $name } y { $other } no son socios de un proyecto conjunto
why-commons-no-books-in-currency = { $payer } no lleva libros en { $currency }, así que no puede pagar a { $payee }
why-commons-days-lost = { $title } se ha reservado para otra persona en esos días; retira este intercambio y propón otros días
why-commons-seal-expired = la orden valía hasta { $until }, y ahora es { $now }; envíala de nuevo
why-commons-terms-changed = las condiciones de { $title } han cambiado; revísalas y reserva de nuevo
why-commons-too-many-to-export = se encontraron { $found } recursos, y un archivo tiene { $most } como máximo; acota la búsqueda
why-commons-unknown-filter = la dirección tiene el filtro desconocido { $name }; quítalo, o usa uno de estos: { $known }
why-commons-parameter-unreadable = la dirección tiene { $name }={ $value }; quítalo, o pon { $allowed }
why-commons-resource-id = el ID de un recurso
why-commons-csv-or-json = csv o json
why-commons-account-missing = a este servidor le falta la cuenta con la que está cifrado tu perfil; avisa a quien lo opera, o borra el perfil

## Verification, replication and other server errors

why-commons-checkpoint-unknown-signer = un punto de control está firmado por { $account } para { $group }, y el historial no tiene reglas de ninguna cooperativa que nombren esa cuenta; ejecuta folkmoot journal check
why-commons-checkpoint-dismissed-signers = un punto de control solo está firmado por cuentas que sus grupos han retirado; haz que el servidor firme con una nueva, o indica una respuesta anterior con --against
why-commons-checkpoint-other-log = el punto de control no es del registro de { $network }
why-commons-checkpoint-missing = los { $events } eventos de los recursos compartidos cumplen las reglas, pero ningún punto de control demuestra que no falte ninguno; un servidor en marcha firma uno cada minuto
why-commons-checkpoint-differs = { $log } hasta el evento { $event } no coincide con lo firmado
why-commons-log-not-as-signed = el registro no coincide con lo último que se firmó; ejecuta folkmoot journal verify
why-commons-signing-groups-changed = han cambiado los grupos por los que firma este servidor
why-commons-event-against-rules = el evento { $event } de los recursos compartidos incumple las reglas: { $error }
why-commons-event-missing = el evento { $event } de los recursos compartidos falta, o no es el que se escribió
why-commons-snapshot-differs = la instantánea de { $id } no coincide con sus eventos
why-commons-event-unreadable = no se puede leer un evento, que puede ser de una versión más reciente: { $error }
why-commons-event-too-large = un evento tiene { $bytes } bytes, y se permiten como máximo { $limit }
why-commons-event-ahead-of-node = el evento { $event } va por delante del nodo, que está en el bloque { $height }
why-commons-event-not-sealed = la cooperativa de quien lo inició no lo ha firmado
why-commons-event-in-future = su hora está { $seconds } s en el futuro
why-commons-event-block-missing = la cadena no tenía el bloque { $height } en ese momento
why-commons-decision-not-on-chain = la cadena no confirma la decisión { $proposal } del grupo { $group }
why-commons-no-http-client = no se puede conectar con otros servidores: { $error }
why-commons-nobody-to-dispute = aquí no hay ninguna cooperativa registrada que pueda abrir una disputa: { $error }
why-commons-group-not-read = el servidor aún no ha leído el grupo { $group }
why-commons-network-not-read = el servidor aún no ha leído el grupo de la red, { $group }; inténtalo de nuevo en un momento
why-commons-joining-not-read = el historial aún no recoge que el grupo { $group } se ha unido a la red
why-commons-journal-unreadable = no se puede leer el historial del servidor; inténtalo de nuevo en un momento
why-commons-journal-shortened = el historial ya no tiene el evento { $event }; reinicia el servidor después de una restauración
why-commons-log-shortened = el registro de los recursos compartidos ya no tiene el evento { $event }; reinicia el servidor después de una restauración
why-commons-database-corrupt = la base de datos de los recursos compartidos contiene algo que no se puede leer: { $error }
why-commons-database-failed = la base de datos de los recursos compartidos: { $error }
why-commons-provider-answered = el proveedor de identidad respondió { $status } { $text }
why-commons-token-without-cooperative = el token no tiene el campo `cooperative`; añádelo en el proveedor, o configura oidc_client_id
why-commons-token-too-old = el token se emitió hace { $age } s, y se permiten como máximo { $limit }; solicita uno nuevo
why-commons-batch-too-many-days = los horarios de este lote abarcan más de { $limit } días; envía lotes más pequeños, o usa UNTIL en lugar de COUNT
why-commons-bad-page-cursor = after es { $cursor }, y debe tomarse de la cabecera Link de la página anterior
why-commons-no-receipt = no existe el recibo { $id }
why-commons-unknown-event-type = type es { $name }, y debe ser uno de { $known }; o pide eventos de gobernanza de los tipos { $governance }
