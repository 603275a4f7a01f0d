## The command line's summary of a charter

cli-basis-equal = Cada puesto con voto tiene 1 voto.
cli-basis-by-members = Un grupo miembro tiene 1 voto por cada uno de sus puestos con voto, y los demás puestos tienen 1.
cli-basis-fixed = Cada puesto tiene los votos que se fijaron al admitirlo.
cli-basis-by-contribution = Cada puesto tiene tantos votos como fondos comprometió en el último ciclo de financiación.
cli-basis-capped = { $basis } Ningún puesto tiene más de { $cap }.
cli-procedures = Decisiones (se aplica la primera regla de votación que corresponda):
cli-only-groups = Solo deciden los grupos miembros.
cli-only-representatives = Solo deciden los representantes.
cli-office-decides-too = Los titulares de { $role } también pueden decidir un asunto así, dentro de sus límites. Para pedírselo a ellos, usa la aplicación web.
cli-only-role = Solo deciden los titulares del cargo { $role }.
cli-round-early = La votación dura { $time }, o hasta que los votos pendientes ya no puedan cambiar el resultado.
cli-round-revoting = La votación dura { $time }, y los miembros pueden cambiar su voto hasta el cierre.
cli-round-whole = La votación dura { $time } y nunca se cierra antes.
cli-delay = Después hay una espera de { $time }.
cli-review-time = { $blocks ->
        [0] { $time }
       *[other] { $time } y al menos { $blocks } bloques
    }
cli-refer-ratify = Después el grupo { $house } debe aprobarla en un plazo de { $time }.
cli-refer-escalate = Si sigue bloqueada, solo continúa si el grupo { $house } la aprueba en un plazo de { $time }.
cli-refer-optimistic = Después el grupo { $house } puede vetarla en un plazo de { $time }.
cli-upstream = Votaciones sobre decisiones conjuntas:
cli-split = El voto del grupo se reparte según lo que votaron sus miembros.
cli-signal = El voto del grupo es «sí» si la propuesta se aprueba, «no» si hay empate o más noes que síes, «{ $missed }» si faltan síes y «{ $silent }» si no hay cuórum.
cli-windows = Margen de transmisión: { $buffer }. Una propuesta aprobada se puede ejecutar durante { $window }.
cli-notices = El plazo de espera es de { $wallet } para quitar una cartera y de { $weight } para aumentar el peso de un grupo miembro.
cli-accounts = Cuentas del grupo, que firman sus resultados: { $all }.
cli-trusted-code = Los grupos vinculados también pueden usar el código { $all }.

## Actions and documents

cli-statement = una declaración, sin acciones
cli-and-charter = y las reglas
cli-document = { $kind }, versión { $version }: { $title }
cli-adopted = adoptado mediante la propuesta { $id } el { $at }
cli-adopted-between = adoptado mediante la propuesta { $id } entre los puestos { $seats } el { $at }

## A proposal's origin and status

cli-origin-outside = presentada por { $proposer }
cli-origin-mirror = votación interna sobre la n.º { $id } del grupo { $group }
cli-origin-review = ratificación de la n.º { $id } del grupo { $group }
cli-status-open = abierta hasta el { $until }
cli-status-fallback = no se pudo resolver; todos votan de nuevo hasta el { $until }
cli-status-certain = decidida: { $outcome }; la votación se cierra al aplicarse el resultado, y como muy tarde el { $until }
cli-status-decided = decidida: { $outcome }; la votación sigue abierta hasta el { $until }
cli-status-resolving = bloqueada; se puede resolver hasta el { $until }
cli-status-delayed = aprobada; en espera hasta el { $until }
cli-status-escalated = bloqueada y elevada al grupo supervisor, que puede decidir hasta el { $until }
cli-status-awaiting-blocks = aprobada; el plazo de revisión terminó, pero faltan bloques
cli-status-referred = aprobada; un grupo supervisor la revisa hasta el { $until }
cli-status-needs-yes = aprobada, pero necesita el sí de un grupo supervisor, cuyo plazo es el { $until }
cli-status-vetoed = aprobada, pero vetada por un grupo supervisor
cli-status-lapsed = aprobada, pero caducada: un grupo supervisor no la ratificó a tiempo
cli-status-unreviewed = aprobada, pero caducó sin revisión
cli-status-passed = aprobada, y se puede ejecutar
cli-status-executed = ejecutada
cli-status-expired = aprobada, pero no se ejecutó a tiempo
cli-status-failed = aprobada, pero su ejecución falló y no se movió dinero: { $reason }. Cualquiera puede reintentarla hasta que venza. Para impedirlo, usa propose --rescind { $id }
cli-no-reason = no consta el motivo
cli-roll-up-due = su resultado debe enviarse a la n.º { $id } del grupo { $group } antes del { $until }
cli-roll-up = enviado como { $ballot } el { $at }: { $verdict }
cli-roll-up-signed = enviado como { $ballot } el { $at }: { $verdict }, con la firma de una cuenta del grupo
cli-verdict-counted = contado
cli-verdict-late = fuera de plazo
cli-verdict-superseded = sustituido
cli-verdict-moot = sin efecto

## Tallies

cli-seats = { $count ->
        [one] 1 puesto
       *[other] { $count } puestos
    }
cli-weight = un peso de { $weight }
cli-without-ballot = sin votar
cli-no-answers = aún no hay respuestas, de { $of }
cli-answers = { $counts }, de { $of }: participó el { $part } del peso total
cli-no-votes = aún no hay votos, de { $of }
cli-votes = { $counts }, de { $of }: el { $yes } de los síes y noes son síes, y participó el { $part } del total
cli-votes-neutral = { $counts }, de { $of }: aún no hay síes ni noes, y participó el { $part } del total

## Seats and links between groups

cli-seat = puesto { $seat }
cli-seat-left = dejó el grupo el { $at }
cli-seat-weight = peso { $weight }
cli-seat-no-vote = { $standing }, sin voto
cli-seat-offered = a la espera de que ese grupo se una
cli-seat-rise = su peso puede subir a { $weight } a partir del { $at }
cli-seat-invited = ha invitado a la cartera { $wallet }
cli-seat-dropping = la cartera { $wallet } se quitará el { $at }
cli-uplink-offered = { $group }: ingreso solicitado, pendiente de admisión; decide en { $time }
cli-uplink-linked = { $group }: vinculado; decide en { $time }
cli-house-offered = { $group }: ofrecido, aún sin aceptar; responde en { $time }
cli-house-linked = { $group }: vinculado; responde en { $time }

## The treasury

cli-treasury-empty = vacía
cli-treasury-more = para ver más, ejecuta `folkmoot treasury sums` o `folkmoot treasury gifts`
cli-fund = { $fund } en el dinero del grupo; hasta ahora, { $given } en donaciones o emisiones y { $paid } en pagos
cli-in-stakes = { $amount } en aportaciones libres
cli-in-pools = { $amount } en bolsas de ciclos de financiación
cli-in-claims = { $amount } en cobros pendientes
cli-in-deposits = { $amount } en fianzas

## Errors that the site words for the command line

cli-archive-missing = Al archivo le faltan { $missing } de los { $all } textos privados a los que remite la cadena. Si algún miembro ha borrado sus datos, añade --allow-missing. Si no, usa un archivo reciente.

## Presets

cli-preset-equal-partnership = Para unos pocos grupos que colaboran como iguales. Cada uno tiene un voto, sea cual sea su tamaño. Si son dos, ambos deben estar de acuerdo.
cli-preset-proportional-joint-venture = Para grupos de distinto tamaño. Cada uno tiene un voto por miembro. Cambiar las reglas o los miembros requiere además la mayoría de los grupos.
cli-preset-joint-venture-double-majority = Para grupos de tamaño muy distinto, como 50 miembros y 4. Una decisión requiere la mayoría de los miembros y de los grupos.
cli-preset-worker-cooperative = Para personas que trabajan juntas, con un voto cada una. La mayoría decide el día a día. Presupuestos, miembros y reglas requieren el 66 %.
cli-preset-consumer-cooperative = Para una tienda o un servicio de sus propios clientes. La mayoría decide el día a día y admite miembros. Presupuestos y reglas requieren dos tercios. Debe votar una cuarta parte de los miembros.
cli-preset-housing-cooperative = Para personas que comparten la propiedad de sus viviendas, con un voto por hogar. La mayoría decide el día a día. Los presupuestos requieren dos tercios, y los miembros y las reglas, tres cuartos. Un vecino puede votar por quien se ausente.
cli-preset-association = Para un club o asociación cuyos miembros se turnan en la presidencia, la secretaría y la tesorería. Decide la mayoría, y cambiar las reglas requiere dos tercios.
cli-preset-consensus-community = Para personas que conviven o trabajan muy unidas. Un bloqueo detiene una propuesta, con una semana para resolverlo. Solo las decisiones conjuntas y sobre miembros pasan a una votación por tres cuartos.
cli-preset-sociocratic-circle = Para un equipo que decide por consentimiento. Una propuesta se aprueba si nadie objeta. Toda objeción debe dar un motivo, para poder mejorar la propuesta.
cli-preset-cell = Para un equipo de menos de diez personas que decide por consentimiento. Los colaboradores proponen, pero no votan. Un grupo de supervisión puede revisar sus presupuestos y reglas.
cli-preset-stakeholder-group = Para las personas a las que sirve un equipo, como su grupo de supervisión. La mayoría puede vetar o ratificar una decisión del equipo. Sus propias decisiones se aprueban salvo que bloqueen dos miembros.
cli-preset-federation = Para grupos independientes que deciden algunas cosas juntos, con un voto cada uno. Los miembros y las reglas requieren dos tercios. Los representantes deciden los pagos pequeños, si las reglas les fijan un límite.
cli-preset-federation-with-dues = Para cooperativas que financian una federación con cuotas, con un voto cada una. Los miembros y las reglas requieren dos tercios. Créala en la aplicación web, que también configura sus cargos y sus cuentas.
cli-preset-plain = Para un grupo que quiere una sola regla para todas las decisiones: { $rule }.

## Problems that a contract reports during `folkmoot execute`

cli-attention-execution_failed = Motivo: { $reason }
cli-attention-ask_failed = No se pudo pedir el voto a un grupo miembro: { $reason }
cli-attention-vote_lost = El voto del grupo no cuenta ({ $reason }).
cli-attention-farewell_failed = No se pudo avisar al grupo { $reason } de que el vínculo ha terminado.
cli-attention-weight_rising = El grupo que es el miembro { $subject } ha crecido. Sus votos aumentarán tras un plazo de espera.
cli-attention-notice_unanswered = El grupo de supervisión { $reason } no respondió. Vuelve a intentarlo con --refer.
cli-attention-notice_refused = El grupo de supervisión no aceptó revisar la propuesta: { $reason }
cli-attention-seat_gone = Se omitió una acción porque el miembro { $subject } se ha ido.
cli-attention-seat_recovering = El miembro { $subject } recibirá la clave { $reason }, salvo que impugne la recuperación.
