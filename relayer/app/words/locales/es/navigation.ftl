## A group's tabs, and the New button

page-activity = Actividad
page-meetings = Reuniones
page-people = Personas
page-about = Info
nav-new = Nuevo
new-heading = ¿Qué quieres empezar?
new-choice-discussion = Debate
new-choice-statement = Decisión
new-choice-spend = Pago
new-choice-poll = Encuesta
menu-discussion = Habla de un tema, publica un anuncio o encarga una tarea.
new-elsewhere = Para cambiar algo de una persona, un cargo o una regla, empieza en su página.
kind-of-thread = Debate
kind-of-announcement = Anuncio
kind-of-task = Tarea
kind-of-round = Ronda de palabra
kind-of-draft = Borrador de propuesta

## Activity

activity-open = En curso
activity-earlier = Anteriores
activity-all-proposals = Todas las decisiones
activity-all-talk = Todos los debates
activity-all-polls = Todas las encuestas
activity-next-meeting = Próxima reunión

## People

member-propose = Proponer un cambio
member-delegate-to = Dejar que { $name } vote por mí
member-release = Cesar en el cargo de { $role }
member-release-representative = Cesar como representante

## About

about-group-settings = Ajustes y registros
about-group-unused = Qué más puede hacer este grupo
about-group-advanced = Avanzado
feature-roles = Encarga una tarea a un miembro, como la presidencia o la tesorería.
feature-elections = Los miembros se presentan a un cargo y todos votan.
feature-delegations = Deja que otro miembro vote por ti mientras no estás.
feature-dues = Cobra un pago periódico a cada miembro.
feature-capital = Lleva un registro de las aportaciones de los miembros al capital.
feature-committee = Deja que unos pocos miembros decidan dentro de un presupuesto.
feature-venture = Decide y comparte gastos con otros grupos.
feature-oversight = Deja que otro grupo revise las decisiones de este, o revisa las suyas.
feature-pairing = Usa el enlace que te ha enviado un grupo de otro sitio.
feature-meeting-rules = Conoce el resultado de cada moción antes de que termine la reunión.
feature-aid = Pide a los socios una mano, una herramienta o algo de dinero.
feature-labour = Registra el trabajo que los miembros hacen para un socio.
feature-investments = Paga algo junto con los socios.

## The titles that forms write

titled-about = { $action }: { $subject }
titled-veto = Vetar { $title }
titled-role = Cambiar el cargo de { $role }
titled-new-holder = Ceder la membresía de { $name } a otra persona
titled-change = Cambiar los datos de { $name }
titled-remove = Dar de baja a { $name }
titled-appoint = Nombrar a { $name } para el cargo de { $role }
titled-apprentice = Dejar que { $name } se forme para el cargo de { $role }
titled-representative = Nombrar representante a { $name }
titled-release = Cesar a { $name } en el cargo de { $role }
titled-release-representative = Cesar a { $name } como representante
