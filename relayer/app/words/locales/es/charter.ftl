## Who belongs

belonging = Los miembros y sus votos
belonging-seat = Un miembro puede ser una persona, otro grupo o un programa.
belonging-core = El grupo puede tener miembros con voto y sin voto.
belonging-leave = Los miembros pueden irse en cualquier momento, con efecto inmediato. No necesitan aprobación.
weighs-equal = Cada miembro con voto tiene 1 voto, sea una persona o un grupo.
weighs-by-members = Un grupo miembro tiene 1 voto por cada uno de sus miembros con voto. Por ejemplo, un grupo de 50 tiene 50 votos y uno de 4 tiene 4. Los demás miembros con voto tienen 1 voto.
weighs-fixed = El número de votos de cada miembro se fija en la decisión que lo añade o en un cambio posterior.
weighs-by-contribution = Los votos de un miembro dependen de cuánto tenía comprometido al empezar la última ronda de financiación. Antes de la primera ronda, o si ningún miembro con voto comprometió nada, todos ellos tienen los mismos votos. Las propuestas abiertas conservan los números de votos con que empezaron.
weight-changes = Cuando un grupo miembro crece, gana votos { $rise }. Cuando se reduce, los pierde en cuanto alguien pide la actualización. Las propuestas abiertas conservan los números de votos con que empezaron.
rise-at-once = sin plazo de espera
rise-later = { $time } después de que alguien pida la actualización
weight-cap = El máximo de votos que puede tener un miembro es { $cap }.
weight-denom = Solo cuenta lo comprometido en { $denom }. Una ronda de financiación en otra moneda no cambia los votos de nadie.
weight-pledge = Un compromiso cuenta por el importe que tenía antes de proponerse la ronda de financiación. Lo que un miembro comprometa después vuelve a su aportación sin comprometer. Quien reduzca su compromiso tendrá menos votos. Una ronda que inician por sí solos un cargo o los representantes no cambia los votos de nadie.
wallets-at-once = Un miembro puede añadir o quitar una forma de acceso de inmediato. También puede hacerlo quien le robe una.
wallets-later = Un miembro puede añadir una forma de acceso de inmediato. Quitar otra tarda { $time }, y cualquiera de sus formas de acceso puede cancelarlo. Así, quien robe una no puede quedarse con la cuenta.

## Roles

roles = Cargos
core-limit = El grupo puede tener como máximo { $limit } miembros con voto.
role = Cargo { $name }: { $places ->
        [one] un titular
       *[other] { $places } titulares
    }, { $term }; { $filling }.
term-without-end = sin plazo
term-for = por { $time }
filling-decision = se nombra por decisión
filling-acclamation = un miembro con voto propone a alguien, que queda nombrado si nadie objeta en { $time }
filling-rotation = los miembros con voto se turnan
role-duties = Funciones de { $name }: { $text }
role-commitment = Dedicación de { $name }: { $text }
role-apprentices = { $name } puede tener aprendices.
role-allowance = { $name } puede gastar hasta { $coins } del dinero del grupo cada { $time } sin votación. Cada pago necesita un motivo.
role-ends = Un miembro pierde un cargo cuando termina el mandato, cuando deja de ser miembro o cuando una decisión lo cesa. También puede renunciar. Un cargo vacante no paraliza nada.

## Procedures

deciding = Cómo decide el grupo
deciding-procedures = { $count ->
        [one] Se usa una sola regla de votación para todas las decisiones.
       *[other] Hay { $count } reglas de votación. Cada decisión usa la primera que la abarca.
    }
deciding-one-by-one = Una propuesta no puede combinar asuntos que necesitan reglas de votación distintas. Proponlos por separado.
deciding-keeps-rules = Una propuesta abierta conserva las reglas con que empezó.
delegating = Un miembro puede delegar su voto en otro hasta una fecha, para todas las reglas de votación o solo algunas. Incluye las votaciones conjuntas solo si el miembro lo permite. Las delegaciones son públicas.
delegating-own-first = El delegado emite los votos que tenía delegados al empezar la votación y no puede cederlos. El voto propio prevalece siempre sobre el del delegado, llegue antes o después. Como puede llegar hasta el cierre, los votos delegados nunca adelantan el final de una votación.
delegating-in-votes = En una decisión por consentimiento, cada miembro debe responder por sí mismo. Los delegados pueden participar en la votación que puede seguir a un bloqueo.
delegating-everywhere = Los delegados también participan en las decisiones por consentimiento. El bloqueo de un delegado cuenta por cada miembro al que representa.
covers-everything = todo
covers-the-rest = todo lo demás
covers-above = pagos de más de { $coins }
covers-together = Todos los pagos de una propuesta se suman, así que diez pequeños cuentan como uno grande. Un pago en cualquier otra moneda cuenta siempre como grande.
kind-spend = pagos
kind-seats = miembros
kind-links = acuerdos con grupos conjuntos y de supervisión
kind-amend_charter = cambios de reglas
kind-propose_upstream = propuestas a un grupo conjunto
kind-upgrade = actualizaciones del software
kind-call = instrucciones a otros programas
kind-concerns = respuestas a inquietudes de un grupo supervisor
kind-veto = vetos como grupo supervisor
kind-documents = documentos
kind-subgroups = nuevos comités
kind-cycles = nuevas rondas de financiación
kind-statement = decisiones generales
electorate = { $who }. El derecho a voto se fija al abrirse la propuesta.
electorate-core = Participan todos los miembros con voto
electorate-groups = Solo participan los miembros con voto que son grupos
electorate-representatives = Solo pueden votar los representantes, con un voto cada uno
electorate-role = Solo pueden votar los titulares de { $role }, con un voto cada uno
proposers-core = Cualquier miembro con voto puede hacer una propuesta.
proposers-standing = Puede hacer una propuesta cualquier miembro de tipo { $standing } o superior
proposers-representatives = Solo pueden proponer los representantes
proposers-role = Solo pueden proponer los titulares de { $role }
proposers-anybody = Cualquier miembro con voto puede hacer una propuesta. También cualquier otra persona que pague una fianza de { $coins }, que se devuelve al terminar la propuesta
proposers-but-core = { $who }. Cualquier miembro con voto puede proponer cambios de reglas o de miembros.
stage-delay = Después, la propuesta aprobada queda en espera { $time }. Durante ese plazo, otra decisión puede cancelarla.
round-period = La votación está abierta durante { $time }. { $end }
round-ends-decided = Se cierra antes si los votos pendientes no pueden cambiar el resultado.
round-ends-answered = Se cierra antes si todos han respondido.
round-revoting = Nunca se cierra antes, y los miembros pueden cambiar su voto hasta el cierre.
round-whole = Nunca se cierra antes.
round-consensus = Los miembros pueden decir que sí, abstenerse, apartarse (discrepar sin impedir la propuesta) o bloquear. Un bloqueo necesita un motivo.
round-circle = Los miembros pueden consentir u objetar. Una objeción necesita un motivo.
stopped-block = bloquea
stopped-objection = objeta
stopper-block = la bloqueó
stopper-objection = objetó
one-block = un bloqueo
one-objection = una objeción
count-block = { $count ->
        [one] 1 bloqueo
       *[other] { $count } bloqueos
    }
count-objection = { $count ->
        [one] 1 objeción
       *[other] { $count } objeciones
    }
resolving-none = Si alguien { $stopped }, la propuesta no sale adelante.
resolving = Si alguien { $stopped }, el grupo tiene { $time } para resolverlo. Quien hizo la propuesta puede revisarla, hasta un total de { $versions } versiones, y entonces todos responden a la nueva versión. Quien { $stopper } puede retirar su objeción o darla por resuelta. Nadie puede hacerlo en su lugar.
resolving-lazy = Nada se decide hasta que diga que sí un miembro distinto de quien propone. Sin eso, { $one } no abre el plazo de resolución, y la propuesta termina por falta de participación.
resolving-one-left = Si después queda { $one }
resolving-more-left = Si después hay más de { $most }, o alguien sigue oponiéndose y faltan síes
fallback-drop = { $left }, la propuesta no sale adelante.
fallback-escalate = { $left }, decide otro grupo.
fallback-rule = { $left }, todos votan de nuevo durante { $time } y decide el recuento. { $rule }
latest-decided = Una propuesta se decide como máximo { $time } después de abrirse.
latest-escalated = Esto ocurre como máximo { $time } después de abrirse la propuesta.
figures = Con { $seats ->
        [one] el único miembro
       *[other] los { $seats } miembros
    } con voto de hoy, { $needed }.
figures-never = nada puede aprobarse
figures-consent = basta el sí de { $yes } si nadie se opone y nadie más responde
figures-yes = hace falta el sí de { $yes }
figures-between = hace falta el sí de { $yes } si el resto dice que no, y de { $alone } si nadie más vota

## Other groups

upstream = Votación de las decisiones conjuntas
upstream-own-vote = Cuando este grupo es miembro de un grupo conjunto, su voto allí sale siempre de los votos de sus propios miembros. Nadie puede votar en su nombre.
upstream-no-blocks = Si el grupo conjunto decide por consentimiento, el no de este grupo cuenta como un bloqueo, con su decisión como motivo.
split-as-voted = El voto del grupo se reparte como votaron sus miembros: los síes, los noes y las abstenciones cuentan como tales en el grupo conjunto. La parte de quienes no votaron cuenta como no emitida.
split-too-few = Si votan muy pocos miembros, todo el voto del grupo cuenta como no emitido.
split-not-in-consent = El voto no se reparte si el grupo conjunto decide por consentimiento o necesita el sí de cada parte. En ese caso, el grupo vota sí si la propuesta se aprueba aquí. Vota no si se bloquea o recibe al menos tantos noes como síes. Se abstiene si se rechaza de otro modo.
signal-threshold = El grupo vota sí si la propuesta se aprueba aquí. Vota no si hay al menos tantos noes como síes. Se abstiene si todos se abstienen.
signal-consent = El grupo vota sí si la propuesta se aprueba aquí, y no si se bloquea. Se abstiene si todos se abstienen o se apartan.
signal-missed-abstain = Si hay más síes que noes, pero no bastan para aprobar, el grupo se abstiene.
signal-missed-no = Si hay más síes que noes, pero no bastan para aprobar, el grupo vota no.
signal-quorum-not-cast = Si votan muy pocos miembros, el grupo no emite voto.
signal-quorum-abstain = Si votan muy pocos miembros, el grupo se abstiene.
below = Cuando otros grupos son miembros
below-asked = Se consulta a cada grupo miembro, que decide con sus propias reglas. Aquí una propuesta está abierta al menos el plazo que tiene el grupo más lento, más { $time }.
below-buffer = Se consulta a los grupos en la primera mitad de ese margen de { $time }. El que no haya sido consultado para entonces no vota. Cualquiera puede enviar la consulta a un grupo y devolver su resultado.
refer-ratify = Después, el grupo supervisor { $house } debe aprobar la decisión en { $time }. Si no, la decisión caduca.
refer-escalate = Una propuesta que sigue bloqueada pasa al grupo { $house }, que decide en { $time } con sus propias reglas. La propuesta sigue adelante solo si ese grupo la aprueba. No se le consulta sobre las propuestas aprobadas.
refer-optimistic = Después, el grupo supervisor { $house } tiene { $time } para vetar la decisión. Puede hacerlo si no responde al propósito, incumple un acuerdo o se debe a una toma de control o a la mala fe. Si no hay veto, la decisión sigue adelante.
refer-blocks = Además, la revisión dura al menos { $blocks } bloques de la cadena, así que una caída de la red no puede acortarla.
refer-outage = Una interrupción no puede acortar la revisión.
houses = Supervisión
houses-guard = Los cambios de reglas y las actualizaciones del software pasan por todos los grupos supervisores que nombran estas reglas. Todo lo que suprima, acorte o eluda una revisión necesita su aprobación.
houses-only-stop = Un grupo supervisor puede vetar una decisión. No puede decidir por este grupo ni gastar su dinero.
houses-concerns = Cuando este grupo supervisa a otro, una revisión se amplía una sola vez si { $count } de sus miembros plantean inquietudes.
admission = Requisitos para los grupos que quieran unirse
admission-document = El grupo debe haber adoptado { $kind } con la suma de verificación SHA-256 { $hash }.
admission-lead-time = El grupo debe votar las decisiones conjuntas en { $time }.
admission-decides-nothing = Cualquiera puede comprobar si un grupo cumple estos requisitos. Aun así, hace falta una decisión para añadirlo o cambiar su tipo de miembro.

## Carrying out, trust, and the end

execution = Cuando se aprueba una propuesta
execution-window = Una propuesta aprobada puede realizarse una vez, en un plazo de { $time }, y cualquiera puede ponerla en marcha. Se hace todo o nada. Si falla, no se mueve dinero y puede reintentarse dentro de ese plazo.
execution-rescind = Hasta que se realice, el grupo puede cancelarla con la misma regla de votación.
trust = Servidores y software de confianza
trust-accounts = El servidor del grupo firma con { $all }. La firma indica que un resultado procede de este grupo. El servidor no es miembro ni toma decisiones.
trust-proxy = El grupo puede votar para colaborar con grupos de otros sitios.
trust-code = Los grupos que usan otro software pueden vincularse a este si la suma de verificación de ese software es { $all }.
ending = Disolución del grupo
ending-sunset = El grupo se disuelve el { $at }. Desde entonces no acepta propuestas nuevas ni dinero, y las propuestas abiertas caducan.
ending-heir = Si no quedan miembros con voto, cualquiera puede hacer que el dinero del grupo se pague a { $heir }.
ending-no-heir = El grupo no ha indicado quién recibe el dinero que quede al cerrar, así que nadie lo recibiría.
ending-heir-at-sunset = Tras esa fecha, o si no quedan miembros con voto, cualquiera puede hacer que el dinero del grupo se pague a { $heir }.

## What follows

follows = Qué significa en la práctica
follows-charter = Los cambios de reglas los decide { $by }.
follows-seats = Las altas, bajas y cambios de miembros los decide { $by }.
follows-payments = Los pagos los decide { $by }.
follows-payments-by-size = Los pagos grandes los decide { $larger }; los menores, { $smaller }.
follows-what-pays = Todo lo que saca dinero cuenta como un pago, incluidos los donativos a otros grupos y el dinero enviado a un programa.
follows-both = Si hay dos miembros con voto, ambos deben decir que sí.
follows-one-stops = En una decisión por consentimiento, un solo miembro puede detener una propuesta. Nadie puede mantenerla abierta indefinidamente.
follows-lazy = En un círculo, el silencio cuenta como consentimiento. Pero el sí de quien propone no basta para aprobar una propuesta.
follows-tie = Con un empate entre síes y noes, la propuesta no se aprueba.
follows-abstaining = Cuando una regla compara síes y noes, las abstenciones cuentan para la participación, pero no para el resultado. Si todos los demás se abstienen, basta un solo sí. Si se abstienen todos, la propuesta no se aprueba.
follows-like-no = Cuando una regla cuenta todos los miembros con voto o todos los votos posibles, abstenerse o no votar equivale a votar no.
follows-too-few = Si votan muy pocos miembros, no se decide nada y la propuesta puede volver a presentarse.
follows-never-alone = Ningún miembro puede decidir solo, por muchos votos que tenga. También debe decir que sí la mayoría de los miembros.
follows-large-alone = Un miembro con votos suficientes puede decidir { $names } por sí solo, voten lo que voten los demás.
follows-silence = El silencio por sí solo no mueve dinero: un pago necesita al menos un sí.
follows-anybody = El grupo nunca tiene que esperar a una sola persona. Cualquiera puede poner en marcha los pasos rutinarios.
change-rules-summary = Cambiar estas reglas
change-bylaws-summary = Cambiar estos puntos de las reglas electorales
change-conflicts = Este cambio choca con la propuesta { $number }. Si se aprueban las dos, puede fallar la que se ejecute en segundo lugar. En ese caso se puede proponer de nuevo.
change-ruled-out = Este cambio no encaja con las reglas actuales del grupo, así que no puede entrar en vigor.
set-procedure = Regla de votación { $name }: { $text }
set-new-procedure = Se añade una regla de votación antes de { $name }. { $text }
set-procedures = Se sustituyen todas las reglas de votación. { $text }
set-covers = Decide sobre { $kinds }.
set-threshold = Se aprueba con el sí de { $yes }.
set-no-quorum = No hay cuórum.
set-period = La votación dura { $time }.
set-early-finish = La votación se cierra antes si el resultado ya es seguro.
set-no-early-finish = La votación nunca se cierra antes de tiempo.
set-revoting = Los miembros pueden cambiar su voto.
set-no-revoting = Los miembros no pueden cambiar su voto.
set-resolving = Si las objeciones aún frenan una propuesta tras { $time } para resolverlas
set-no-resolving = No hay plazo para resolver objeciones.
set-no-stages = Una propuesta aprobada no tiene espera ni revisión.
set-no-role = Se elimina el cargo { $name }.
set-no-accounts = Ningún servidor firma por el grupo.
set-no-code = Solo pueden vincularse los grupos que usan el mismo software.
set-no-sunset = El grupo no tiene fecha de cierre.
set-no-heir = Si no quedan miembros con voto, el dinero del grupo pasa al beneficiario que tenía cuando se creó, si lo había.
set-no-admission = No hay requisitos para los grupos que quieran unirse.
set-no-denom = Los compromisos de fondos no afectan a los votos de nadie.
set-no-core-limit = El grupo puede tener cualquier número de miembros con voto.
set-no-delegation = Los miembros no pueden delegar su voto.

# Texts that presets write into a charter. Each key is made from the English text, which must match the preset exactly.
preset-text-ordinary = ordinario
preset-text-budget = presupuesto
preset-text-foundations = decisiones importantes
preset-text-membership = membresía
preset-text-own-matters = asuntos propios
preset-text-veto = veto
preset-text-chair = presidencia
preset-text-secretary = secretaría
preset-text-small-payments = pagos pequeños
preset-text-treasurer = tesorería
preset-text-caretaker = mantenimiento
preset-text-facilitator = facilitación
preset-text-board = consejo
preset-text-oversees-the-business-between-the-members-meetings = supervisa la gestión entre asambleas
preset-text-calls-and-leads-the-meetings = convoca y dirige las reuniones
preset-text-calls-and-leads-the-members-meetings = convoca y dirige las asambleas
preset-text-keeps-what-was-decided = lleva las actas
preset-text-keeps-what-was-decided-and-calls-the-meetings = lleva las actas y convoca las reuniones
preset-text-keeps-the-accounts = lleva las cuentas
preset-text-keeps-the-accounts-and-proposes-the-budget = lleva las cuentas y propone el presupuesto
preset-text-sees-to-repairs = se ocupa de las reparaciones
preset-text-leads-the-rounds-so-that-everybody-is-heard = dirige las rondas para que se escuche a todo el mundo
preset-text-some-hours-a-month = algunas horas al mes
preset-text-a-few-hours-a-month = unas pocas horas al mes
preset-text-some-hours-a-week = algunas horas a la semana
